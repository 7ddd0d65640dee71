import { type WrittenStatus, judgeStatuses } from "./judge-statuses.ts";
import { app as filesOfApp } from "./pod-estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { disagreements } from "../apps/agreement.ts";
import { gather } from "../apps/gather.ts";
import { stringify } from "yaml";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { drawFleet, type DrawnFleet, estateOf, fleetText } from "../random/fleet.ts";
import { askHistory, columnsOf } from "../../support/samples/ask-history.ts";
import { type Estate, type Part, startEstate } from "./estate.ts";
import { judgeBundles, type Merge, type Run, type Values, valuesOf } from "./judge.ts";
import { statesOf, verdictOf } from "../../../simulator/world/comment-table.ts";

/** "canary" is also the name of a stage. */
const apps = ["cart", "canary-checker", "wiki"];
const features = ["ingress", "metrics", "cache"];

/**
 * The pauses after a merge: shorter than a poll, the settle time, a slow start or the time to the first warning, or long enough
 * to reach a steady state.
 */
const pausesMs = [0, 0, 3_000, 20_000, 50_000, 200_000, 1_800_000, 1_800_000];
const restMs = 1_800_000;

/** By `app key`. Each feature has the keys `enabled` and `limit`, so a file has the same lines several times. */
type Settings = Readonly<Record<string, string | number | boolean | undefined>>;

function filesOf(settings: Settings): Readonly<Record<string, string>> {
  const files = apps.flatMap((app) => {
    const of = (key: string) => settings[`${app} ${key}`];
    const data = Object.fromEntries(
      features.map((it) => [it, { enabled: of(`${it}.enabled`) ?? false, limit: of(`${it}.limit`), name: it }]),
    );
    // The version of cart's sidecar changes with the limit of its cache, so that some changes update only one component.
    const sidecars = app === "cart" ? [`acme/redis:7.${of("cache.limit") ?? 0}`] : [];
    const own = filesOfApp(app, String(of("image") ?? `acme/${app}:0`), ...sidecars);
    return Object.entries({ ...own, [`apps/${app}/settings.yaml`]: stringify({ kind: of("kind") ?? "ConfigMap", data }) });
  });
  return Object.fromEntries(files);
}

/** `undoings` has, for each earlier change, the settings that it replaced. */
function drawChange(dice: Dice, settings: Settings, undoings: readonly Settings[]): Settings {
  const [app, feature, tag] = [dice.pick([...apps, "cart"]), dice.pick(features), undoings.length + 1];
  const acts = {
    toggle: () => ({ [`${app} ${feature}.enabled`]: !settings[`${app} ${feature}.enabled`] }),
    tune: () => ({ [`${app} ${feature}.limit`]: dice.pick([10, 20]) }),
    bump: () => ({ [`${app} image`]: `${dice.weighted({ acme: 4, slow: 2, nowhere: 2 })}/${app}:${tag}` }),
    refuse: () => ({ [`${app} kind`]: settings[`${app} kind`] === undefined ? "Nothing" : undefined }),
    undo: () => undoings.at(-dice.between(1, 3)) ?? {},
    both: () => ({ ...drawChange(dice, settings, undoings), ...drawChange(dice, settings, undoings) }),
  };
  return acts[dice.weighted({ toggle: 4, tune: 2, bump: 5, refuse: 1, undo: 4, both: 2 })]();
}

interface Playing {
  readonly fleet?: Partial<DrawnFleet>;
  /** Gives the statuses `scope: apps`, and lets some requests to the git host fail. By default, half of the seeds do that. */
  readonly byApp?: boolean;
  /** Changes a status on its way to the host. */
  readonly sabotage?: ((status: WrittenStatus, earlier: readonly WrittenStatus[]) => WrittenStatus) | undefined;
}

/** Records the statuses that the host accepts. One write in eight does not arrive, or loses its response. */
function watchStatuses({ stage, now }: Estate, dice: Dice, sabotage: Playing["sabotage"]): readonly WrittenStatus[] {
  const written: WrittenStatus[] = [];
  stage.front = async ({ url, body }, pass) => {
    const [, sha] = /\/statuses\/(\w+)$/.exec(url.pathname) ?? [];
    if (sha === undefined || body === "") return await pass();
    const fault = dice.weighted({ none: 14, refused: 1, lost: 1 });
    if (fault === "refused") return new Response("", { status: 502 });
    const status = { ms: now(), sha, ...(JSON.parse(body) as Pick<WrittenStatus, "context" | "state" | "description">) };
    written.push(sabotage?.(status, written) ?? status);
    const answer = await pass();
    if (fault === "lost") throw new TypeError("fetch failed");
    return answer;
  };
  return written;
}

/**
 * Runs a random story of three bundles, and checks each GitRepo at each steady state. With an even seed, Pods are read. Returns
 * the story and its first findings.
 */
export async function playBundles(
  seed: number,
  { byApp = seed % 4 > 1, sabotage, fleet: given }: Playing = {},
): Promise<{ story: readonly string[]; findings: readonly string[] }> {
  // No label names a stage here, so the texts name clusters.
  const [dice, fleet] = [new Dice(seed).fork("bundles"), drawFleet(seed, ["east", "west"], given)];
  const settings: Settings = {};
  const readsPods = seed % 2 === 0;
  await using estate = await startEstate({
    files: filesOf(settings),
    ...estateOf(fleet, apps),
    seed,
    logsApps: true,
    workloadAccess: readsPods ? everyCluster : undefined,
    status: byApp ? { scope: "apps" } : {},
  });
  const [story, undoings, merges] = [[fleetText(fleet)], [] as Settings[], [] as Merge[]];
  const parts = estate.partsOf(apps).map((it): Followed => ({ ...it, runs: [], modified: new Set() }));
  const written = byApp ? watchStatuses(estate, dice.fork("faults"), sabotage) : undefined;
  const commits = new Map<number, readonly string[]>();
  const trees = new Map([[estate.first, valuesOf(await estate.host.git.files(estate.first))]]);
  while (merges.length < 8) {
    const change = drawChange(dice, settings, undoings);
    const files = filesOf({ ...settings, ...change });
    if (JSON.stringify(files) === JSON.stringify(filesOf(settings))) continue;
    undoings.push(Object.fromEntries(Object.keys(change).map((it) => [it, settings[it]])));
    Object.assign(settings, change);
    const { number, sha, headSha } = await estate.merge("Change", files, 0);
    commits.set(number, [sha, headSha]);
    const [before, after] = [[...trees.values()].at(-1)!, valuesOf(await estate.host.git.files(sha))];
    trees.set(sha, after);
    merges.push({ number, ms: estate.now(), before, after });
    const pauseMs = merges.length === 8 ? restMs : dice.pick(pausesMs);
    const then = dice.weighted({ "": 10, "; restart": 2, "; wiki is modified": 1 });
    story.push(
      `#${number} ${sha.slice(0, 7)} ${Object.entries(change)
        .map((it) => it.join("="))
        .join(", ")}; ${pauseMs / 1_000} s${then}`,
    );
    await watch(estate, { trees, parts, pauseMs });
    const findings = pauseMs === restMs ? await judge(estate, { parts, merges, commits, readsPods, written }) : [];
    if (findings.length > 0) return { story, findings };
    if (then === "; restart") await estate.stage.restart(0);
    if (then !== "; wiki is modified") continue;
    const place = estate.placeOf("wiki", "c1");
    parts.find((it) => it.gitRepo === place.gitRepo)!.modified.add("wiki");
    estate.stage.fleet.setWhole(place, false);
  }
  return { story, findings: [] };
}

type Followed = Part & { readonly runs: Run[]; readonly modified: Set<string> };

interface Played {
  readonly parts: readonly Followed[];
  readonly merges: readonly Merge[];
  /** By pull request: its commit on the branch, and its head. */
  readonly commits: ReadonlyMap<number, readonly string[]>;
  readonly readsPods: boolean;
  readonly written: readonly WrittenStatus[] | undefined;
}

/** Checks each GitRepo as if the repository had only its apps. Then the agreement check reads them all together. */
async function judge(estate: Estate, { parts, merges, commits, readsPods, written }: Played): Promise<readonly string[]> {
  const ofParts = parts.map(async (part) => {
    const own = (values: Values) => new Map([...values].filter(([key]) => part.apps.includes(key.split("/")[0]!)));
    const rested = {
      ...part,
      merges: merges.map((it) => ({ ...it, before: own(it.before), after: own(it.after) })),
      appsElsewhere: apps.filter((it) => !part.apps.includes(it)),
      readsPods,
      ...(await saidIn(estate, part, commits)),
    };
    const commitsOf = (number: number) => commits.get(number)!;
    const ofStatuses =
      written && judgeStatuses(rested, { written: written.filter((it) => it.context === part.context), commitsOf });
    return [...judgeBundles(rested), ...(ofStatuses ?? [])].map((it) => `${it} (${part.gitRepo})`);
  });
  return [...(await Promise.all(ofParts)).flat(), ...disagreements(await gather(estate))];
}

/** Advances the time, and records each second what all clusters of a GitRepo run. */
async function watch(
  { stage, now, liveOn }: Estate,
  { trees, parts, pauseMs }: { trees: Map<string, Values>; parts: readonly Followed[]; pauseMs: number },
) {
  const watched = parts.flatMap((part) => part.apps.map((app) => ({ ...part, app })));
  for (let ms = 0; ms < pauseMs; ms += 1_000) {
    await stage.pass(1_000);
    for (const { app, clusters, runs } of watched) {
      const lives = clusters.map((it) => liveOn(app, it)!);
      if (new Set(lives.map((it) => it.manifest)).size > 1) continue;
      const [values, isHealthy] = [trees.get(lives[0]!.sha)!, lives.every((it) => it.isHealthy)];
      const last = runs.findLast((it) => it.app === app);
      if (last?.values === values && last.isHealthy === isHealthy) last.untilMs = now();
      else runs.push({ app, values, isHealthy, fromMs: now(), untilMs: now() });
    }
  }
}

async function saidIn({ comment, host, stage }: Estate, { gitRepo, context }: Part, commits: Played["commits"]) {
  const successOn = async (sha: string) =>
    [(await host.statuses(sha)).get(context)].flatMap((it) => (it?.state === "success" ? it.description : []));
  const successes = new Map<number, readonly string[]>();
  for (const [number, shas] of commits) successes.set(number, (await Promise.all(shas.map(successOn))).flat());
  const histories = stage.histories.all.filter((it) => it.gitRepo === gitRepo);
  return {
    successesOf: (number: number) => successes.get(number)!,
    verdictOf: (number: number) => verdictOf(comment(number)),
    rowOf: (number: number) => statesOf(comment(number), gitRepo).join(),
    placesOf: (pullRequest: number) => columnsOf(askHistory("status", histories, { pullRequest }), "APP", "STATE"),
    apps: columnsOf(askHistory("status", histories), "APP", "VERSION", "STATE", "TITLE"),
  };
}
