import { type WrittenStatus, judgeStatuses } from "./judge-statuses.ts";
import { app as filesOfApp } from "./pod-estate.ts";
import { everyCluster } from "../workloads/downstream.ts";
import { disagreements } from "../apps/agreement.ts";
import { gather } from "../apps/gather.ts";
import { stringify } from "yaml";
import { Dice } from "../../simulator/simulation/dice.ts";
import { columnsOf } from "../samples/ask-history.ts";
import { type Estate, startEstate } from "./estate.ts";
import { judgeBundles, type Merge, type Run, type Values, valuesOf } from "./judge.ts";
import { verdictOf } from "../../simulator/world/comment-table.ts";

/** "canary" is also the name of a stage. */
const apps = ["cart", "canary-checker", "wiki"];
const features = ["ingress", "metrics", "cache"];

/** After a merge: within a poll, the settle time, a slow start, the first warning, and until all is at rest. */
const pausesMs = [0, 0, 3_000, 20_000, 50_000, 200_000, 1_800_000, 1_800_000];
const restMs = 1_800_000;

/** By `app key`. The keys `enabled` and `limit` stand below each feature, so a file has the same lines several times. */
type Settings = Readonly<Record<string, string | number | boolean | undefined>>;

function filesOf(settings: Settings): Readonly<Record<string, string>> {
  const files = apps.flatMap((app) => {
    const of = (key: string) => settings[`${app} ${key}`];
    const data = Object.fromEntries(
      features.map((it) => [it, { enabled: of(`${it}.enabled`) ?? false, limit: of(`${it}.limit`), name: it }]),
    );
    // The sidecar of cart moves with the limit of its cache, so that some changes move only a part.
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
  /** Gives the statuses `scope: apps`, and lets some requests to the git host fail. By default, half of the seeds do that. */
  readonly byApp?: boolean;
  /** Changes a status on its way to the host. */
  readonly sabotage?: ((status: WrittenStatus, earlier: readonly WrittenStatus[]) => WrittenStatus) | undefined;
}

/** Notes the statuses that the host takes. One write in eight does not arrive, or loses its answer. */
function watchStatuses({ stage, now }: Estate, dice: Dice, sabotage: Playing["sabotage"]): readonly WrittenStatus[] {
  const written: WrittenStatus[] = [];
  stage.front = async ({ url, body }, pass) => {
    const [, sha] = /\/statuses\/(\w+)$/.exec(url.pathname) ?? [];
    if (sha === undefined || body === "") return await pass();
    const fault = dice.weighted({ none: 14, refused: 1, lost: 1 });
    if (fault === "refused") return new Response("", { status: 502 });
    const status = { ms: now(), sha, ...(JSON.parse(body) as Pick<WrittenStatus, "state" | "description">) };
    written.push(sabotage?.(status, written) ?? status);
    const answer = await pass();
    if (fault === "lost") throw new TypeError("fetch failed");
    return answer;
  };
  return written;
}

/** Plays a random story of one GitRepo with three bundles, and judges it at each rest. With an even seed, Pods are read. Returns the story and its first findings. */
export async function playBundles(
  seed: number,
  { byApp = seed % 4 > 1, sabotage }: Playing = {},
): Promise<{ story: readonly string[]; findings: readonly string[] }> {
  const dice = new Dice(seed).fork("bundles");
  const settings: Settings = {};
  const readsPods = seed % 2 === 0;
  await using estate = await startEstate({
    files: filesOf(settings),
    seed,
    logsApps: true,
    workloadAccess: readsPods ? everyCluster : undefined,
    status: byApp ? { scope: "apps" } : {},
  });
  const [story, undoings, merges, runs] = [[] as string[], [] as Settings[], [] as Merge[], [] as Run[]];
  const modified = new Set<string>();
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
    await watch(estate, { trees, runs, pauseMs });
    const rested = pauseMs === restMs && { merges, runs, modified, readsPods, ...(await saidIn(estate, commits)) };
    const marked = written && { written, commitsOf: (it: number) => commits.get(it)! };
    const findings = rested ? [...judgeBundles(rested), ...(marked ? judgeStatuses(rested, marked) : [])] : [];
    if (rested) findings.push(...disagreements(await gather(estate)));
    if (findings.length > 0) return { story, findings };
    if (then === "; restart") await estate.stage.restart(0);
    if (then !== "; wiki is modified") continue;
    modified.add("wiki");
    estate.stage.fleet.setWhole({ gitRepo: "house", path: "apps/wiki", cluster: "c1" }, false);
  }
  return { story, findings: [] };
}

/** Lets time pass, and notes each second what both clusters run. */
async function watch(
  { stage, now }: Estate,
  { trees, runs, pauseMs }: { trees: Map<string, Values>; runs: Run[]; pauseMs: number },
) {
  for (let ms = 0; ms < pauseMs; ms += 1_000) {
    await stage.pass(1_000);
    for (const app of apps) {
      const [one, other] = ["c1", "c2"].map((it) => stage.fleet.runs(it, "house").get(`apps/${app}`)!);
      if (one!.manifest !== other!.manifest) continue;
      const run = {
        app,
        values: trees.get(one!.sha)!,
        isHealthy: one!.isHealthy && other!.isHealthy,
        fromMs: now(),
        untilMs: now(),
      };
      const last = runs.findLast((it) => it.app === app);
      if (last?.values === run.values && last.isHealthy === run.isHealthy) last.untilMs = now();
      else runs.push(run);
    }
  }
}

async function saidIn({ rows, comment, status, stateOn }: Estate, commits: ReadonlyMap<number, readonly string[]>) {
  const states = new Map<number, readonly string[]>();
  for (const [number, shas] of commits) states.set(number, await Promise.all(shas.map(stateOn)));
  return {
    successesOf: (number: number) => states.get(number)!.filter((it) => it.startsWith("success")),
    verdictOf: (number: number) => verdictOf(comment(number)),
    rowOf: (number: number) => rows(number).join(),
    placesOf: (pullRequest: number) => columnsOf(status({ pullRequest }), "APP", "STATE"),
    apps: columnsOf(status(), "APP", "VERSION", "STATE", "TITLE"),
  };
}
