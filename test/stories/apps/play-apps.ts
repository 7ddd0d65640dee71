import { Dice } from "../../../simulator/simulation/dice.ts";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { drawFleet, estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { disagreements } from "./agreement.ts";
import { gather } from "./gather.ts";
import { judgePager, type TrueHealth } from "./judge-alerts.ts";
import { type AppEvent, type AppTruth, judgeApps, type Merge } from "./judge-apps.ts";
import { beginFault, pausesMs, restMs, withOutages } from "./faults.ts";
import { apps, copied, type OnCall, startOnCall } from "./on-call.ts";

/** "canary" and "dev" are also names of stages. */
const names = ["cart", "canary-checker", "mail", "pay", "dev-portal", "wiki"];
const withSidecar = new Set(["cart", "mail"]);
/**
 * Only its fleet.yaml ever changes. The Job's failure is reported under its name, so it is not mistaken for another app's
 * failure.
 */
const typoApp = "rules";
const stages = ["staging", "prod"];

/** The content in git. An app without an image is removed. */
interface Repository {
  readonly images: Record<string, string | undefined>;
  readonly refused: Set<string>;
  readonly stagingValues: Record<string, number>;
  shared: number;
}

function filesOf({ images, refused, stagingValues, shared }: Repository): Files {
  const files = names.flatMap((app) => {
    // A sidecar's version changes with the shared file, so that some changes update only one component.
    const sidecars = withSidecar.has(app) ? [`acme/redis:7.${shared}`] : [];
    const own = {
      [`apps/${app}/fleet.yaml`]: "{}\n",
      [`apps/${app}/main.yaml`]: workload("main", images[app] ?? "", ...sidecars),
      [`apps/${app}/shared.yaml`]: `shared: ${shared}\n`,
      [`apps/${app}/odd.yaml`]: refused.has(app) ? "kind: Nothing\n" : "kind: ConfigMap\n",
      [`apps/${app}/staging.yaml`]: `value: ${stagingValues[app] ?? 0}\n`,
    };
    return Object.entries(own).map(([path, text]) => [path, images[app] === undefined ? null : text]);
  });
  return Object.fromEntries(files) as Files;
}

/** Everything that a stage's cluster should run for an app; undefined if the app is removed. */
function contentOf({ images, refused, stagingValues, shared }: Repository, app: string, stage: string): string | undefined {
  return images[app] && JSON.stringify([images[app], refused.has(app), shared, stage === "staging" && (stagingValues[app] ?? 0)]);
}

function changeRepository(repository: Repository, dice: Dice, { tag, kept }: { tag: number; kept: readonly string[] }): string {
  const app = dice.pick(names);
  const acts = {
    bump: () => void (repository.images[app] = `${dice.weighted({ acme: 5, slow: 1 })}/${app}:${tag}`),
    wrongTag: () => void (repository.images[app] = `nowhere/${app}:${tag}`),
    refuse: () => void (repository.refused.delete(app) || repository.refused.add(app)),
    staging: () => void (repository.stagingValues[app] = tag),
    shared: () => void (repository.shared = tag),
    remove: () => void (!kept.includes(app) && (repository.images[app] = undefined)),
  };
  const act = dice.weighted({ bump: 6, wrongTag: 2, refuse: 2, staging: 2, shared: 1, remove: 1 });
  acts[act]();
  return `${act} ${act === "shared" ? "" : app}`;
}

/** Something happens on a cluster, without a commit. */
function changeCluster(it: OnCall, dice: Dice, { images }: Repository): string {
  const [cluster, act] = [dice.pick(it.clusters), dice.weighted({ crash: 3, edit: 2, heal: 4, sickCluster: 1, healCluster: 2 })];
  const live = names.filter((app) => it.liveOn(app, cluster) !== undefined && images[app]?.startsWith("acme/"));
  const chosen = act.endsWith("Cluster") || live.length === 0 ? live : [dice.pick(live)];
  for (const app of chosen) {
    if (act !== "edit") it.setHealthy(app, cluster, act.startsWith("heal"));
    if (act === "edit" || act.startsWith("heal")) it.setWhole(app, cluster, act !== "edit");
  }
  return `${act} ${chosen.join(", ")} on ${cluster}`;
}

function eventsOf({ posts }: OnCall): readonly AppEvent[] {
  return posts.flatMap(({ path, body }) => (path === "/log" ? (body as unknown as AppEvent) : []));
}

/** Returns a function that gives the actual health in a steady state. */
function following(truths: readonly AppTruth[]): (now: number) => readonly TrueHealth[] {
  const ranMs = new Map<AppTruth, number>();
  return (now) =>
    truths.map((truth) => {
      const { isWell, isEdited, isAsAsked } = truth.states.at(-1)!.state;
      const harm = isAsAsked && (isWell || isEdited) ? (isWell ? "none" : "edited") : "down";
      if (harm !== "down") ranMs.set(truth, now);
      return { ...truth, harm, ranMs: ranMs.get(truth) ?? 0 };
    });
}

/**
 * Runs a random story of six apps in two stages, and checks it at each steady state. Every second story ends with a Job that
 * fails for several commits, on each Fleet version in turn. The judges need targets, so a story without them is only compared
 * with its counterpart (test/stories/stages/twins.ts).
 */
export async function playApps(seed: number, playing: Playing<OnCall> & { readonly hasStages?: boolean } = {}) {
  const { hasStages = true, sabotage } = playing;
  const [dice, fleet] = [new Dice(seed).fork("apps"), drawFleet(seed, stages, playing.fleet)];
  const repository: Repository = {
    images: Object.fromEntries(names.map((it) => [it, `acme/${it}:1`])),
    refused: new Set(),
    stagingValues: {},
    shared: 0,
  };
  const order = dice.pick(["latest", "every"]);
  const log = copied("slack", { order, webhook: { url: "https://receiver.example.com/log" } });
  const files = { ...apps(typoApp), ...filesOf(repository) };
  const fleetVersion = seed % 4 === 0 ? "0.17" : "0.16";
  await using it = await startOnCall(
    { files, seed, fleetVersion, status: { scope: "apps" }, hasStages, hasLabels: true, ...estateOf(fleet, [...names, typoApp]) },
    { slack: log },
  );
  const outages = withOutages(it);
  sabotage?.(it);
  const [story, merges] = [[fleetText(fleet), `order: ${order}`], [] as Merge[]];
  const truths = names.flatMap(it.sharesOf).map((share): AppTruth => ({ ...share, states: [] }));
  const contents = new Map([[it.first, structuredClone(repository)]]);
  await watch(it, { truths, contents, pauseMs: 1_000 });
  const agreement = async () => disagreements({ ...(await gather(it, eventsOf(it))), hadHostOutage: outages.hostMs > 0 });
  const healths = following(truths);
  const judge = async () => [
    ...judgeApps({ truths, merges, events: eventsOf(it) }),
    ...judgePager(healths(it.now()), { alerts: it.alerts, pagesForEdits: false }),
    ...(await agreement()),
  ];
  // The simulated Job rejects a GitRepo without any bundle.
  const kept = fleet.division === "a GitRepo for each app" ? names : ["cart"];
  const plot = { kept, it, dice, repository, outages, story, merges, truths, contents };
  const outcome = (findings: readonly string[]) => ({
    story,
    findings,
    fleet,
    events: eventsOf(it),
    comments: it.merges.map(({ number }) => it.comment(number)),
  });
  const afterRest = async (findingsOf: typeof agreement) => {
    story.push("rest");
    await watch(it, { truths, contents, pauseMs: restMs });
    return outcome(hasStages ? await findingsOf() : []);
  };
  for (let act = 1; act <= 12; act += 1) {
    await playAct(plot, { act, isMerge: dice.chance(0.6) });
    const judged = act % 4 === 0 ? await afterRest(judge) : undefined;
    if (judged?.findings.length) return judged;
  }
  if (seed % 2 === 1) return outcome([]);
  const mergesBefore = merges.length;
  await setFleetYaml(plot, "a: [\n");
  for (let act = 13; act <= 17; act += 1) await playAct(plot, { act, isMerge: act % 2 === 1 });
  // `judgeApps` does not support the Job's alert, so only the agreement check runs while that alert is open.
  const blocked = await afterRest(agreement);
  if (blocked.findings.length > 0) return blocked;
  // The blocked changes reach the clusters with the fix.
  merges.push(...merges.slice(mergesBefore).map((held) => ({ ...held, ms: it.now() })));
  await setFleetYaml(plot, "{}\n");
  return await afterRest(judge);
}

interface Plot {
  /** The apps that are never removed. */
  readonly kept: readonly string[];
  readonly it: OnCall;
  readonly dice: Dice;
  readonly repository: Repository;
  readonly outages: ReturnType<typeof withOutages>;
  readonly story: string[];
  readonly merges: Merge[];
  readonly truths: readonly AppTruth[];
  /** By commit. */
  readonly contents: Map<string, Repository>;
}

async function playAct(plot: Plot, { act, isMerge }: { act: number; isMerge: boolean }): Promise<void> {
  const { it, dice, repository, merges, kept, contents } = plot;
  const before = structuredClone(repository);
  const text = isMerge ? changeRepository(repository, dice, { tag: act + 1, kept }) : changeCluster(it, dice, repository);
  const places = stages.flatMap((stage) => names.map((app) => ({ app, stage })));
  const changed = places.filter(({ app, stage }) => contentOf(before, app, stage) !== contentOf(repository, app, stage));
  if (changed.length > 0) {
    const { number, sha } = await it.merge(text, filesOf(repository), 0);
    contents.set(sha, structuredClone(repository));
    merges.push({ number, ms: it.now(), changed: changed.map(({ app, stage }) => `${app} ${stage}`) });
  } else Object.assign(repository, before);
  await pauseWithFault(plot, changed.length > 0 ? `#${it.merges.length} ${text}` : text);
}

async function setFleetYaml(plot: Plot, text: string): Promise<void> {
  const { it, repository, merges, contents } = plot;
  const { number, sha } = await it.merge("Rules", { [`apps/${typoApp}/fleet.yaml`]: text }, 0);
  contents.set(sha, structuredClone(repository));
  merges.push({ number, ms: it.now(), changed: stages.map((stage) => `${typoApp} ${stage}`) });
  await pauseWithFault(plot, `#${number} fleet.yaml is ${text.trim()}`);
}

async function pauseWithFault({ it, dice, outages, story, truths, contents }: Plot, text: string): Promise<void> {
  const pauseMs = dice.pick(pausesMs);
  const faultMs = dice.between(0, pauseMs);
  await watch(it, { truths, contents, pauseMs: faultMs });
  story.push(`${text}; ${faultMs} ms; ${await beginFault(it, dice, outages)}; ${pauseMs} ms`);
  await watch(it, { truths, contents, pauseMs: pauseMs - faultMs });
}

/** Advances the time, and records every few seconds what the clusters actually run. */
async function watch(
  it: OnCall,
  { truths, contents, pauseMs }: { truths: readonly AppTruth[]; contents: Map<string, Repository>; pauseMs: number },
) {
  const wanted = [...contents.values()].at(-1)!;
  for (let ms = 0; ms < pauseMs; ms += 5_000) {
    await it.pass(Math.min(5_000, pauseMs - ms));
    for (const { app, stage, clusters, states } of truths) {
      const lives = clusters.map((cluster) => it.liveOn(app, cluster));
      const running = new Set(lives.map((live) => live && contentOf(contents.get(live.sha)!, app, stage)));
      const content = [...running].join(" and ") || undefined;
      const isWell = lives.every((live) => live === undefined || (live.isHealthy && live.isWhole));
      const isEdited = !isWell && lives.every((live) => live?.isHealthy);
      const state = { content, isWell, isEdited, isAsAsked: content === contentOf(wanted, app, stage) };
      const last = states.at(-1);
      if (last === undefined || JSON.stringify(state) !== JSON.stringify(last.state))
        states.push({ state, fromMs: it.now(), untilMs: it.now() });
      else last.untilMs = it.now();
    }
  }
}
