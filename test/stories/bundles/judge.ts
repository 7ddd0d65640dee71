import { parseAllDocuments } from "yaml";

// Compares what Signalman reports about several bundles with parsed YAML, and with what the simulated clusters ran. It counts no
// lines, and imports nothing from the product.

/** By `app/file/key/key`: the value. */
export type Values = ReadonlyMap<string, unknown>;

export function valuesOf(files: ReadonlyMap<string, string>): Values {
  const flat = (path: string, value: unknown): [string, unknown][] =>
    value instanceof Object ? Object.entries(value).flatMap(([key, it]) => flat(`${path}/${key}`, it)) : [[path, value]];
  return new Map([...files].flatMap(([path, text]) => flat(path.slice("apps/".length), parseAllDocuments(text)[0]?.toJS())));
}

/** What all clusters ran of one app, from the time at which that was first seen. */
export interface Run {
  readonly app: string;
  readonly values: Values;
  readonly isHealthy: boolean;
  readonly fromMs: number;
  untilMs: number;
}

export interface Merge {
  readonly number: number;
  readonly ms: number;
  readonly before: Values;
  readonly after: Values;
}

/** One GitRepo when everything has reached a steady state. */
export interface Rested {
  readonly merges: readonly Merge[];
  readonly runs: readonly Run[];
  /** The apps that were changed manually at some time. */
  readonly modified: ReadonlySet<string>;
  /** The apps of the repository's other GitRepos, which a first line may name too. */
  readonly appsElsewhere?: readonly string[];
  readonly readsPods: boolean;
  /** The successes on its head, and on its commit on the branch. */
  readonly successesOf: (number: number) => readonly string[];
  /** "" if it has no comment. */
  readonly rowOf: (number: number) => string;
  /** The first line of its comment. */
  readonly verdictOf: (number: number) => string;
  /** `app | state`, from `status --pull-request`. */
  readonly placesOf: (number: number) => readonly string[];
  /** `app | version | state | title`, from `status`. */
  readonly apps: readonly string[];
}

const appOf = (key: string) => key.split("/")[0]!;
export const keysOf = ({ before, after }: Merge) =>
  [...new Set([...before.keys(), ...after.keys()])].filter((it) => before.get(it) !== after.get(it));
const agree = (keys: readonly string[], one: Values, other: Values) => keys.every((it) => one.get(it) === other.get(it));
const isFault = (value: unknown) => /^nowhere\/|^Nothing$/.test(String(value));
const lacksImage = ({ app, values }: Run) =>
  String(values.get([...values.keys()].find((it) => appOf(it) === app && it.endsWith("/image"))!)).startsWith("nowhere/");
const isBroken = (app: string, values: Values) => [...values].some(([key, it]) => appOf(key) === app && isFault(it));

export function judgeBundles(rested: Rested): readonly string[] {
  const ofMerges = rested.merges.flatMap((merge) => {
    const it = caseOf(merge, rested);
    const checks = it.keys.length === 0 ? [intruding, miscalled] : [overclaimed, miscalled, misnamed, denied];
    return checks.flatMap((check) => [...check(it)]).map((text) => `#${merge.number} "${it.row}": ${text}`);
  });
  return [...ofMerges, ...misshown(rested)];
}

export function caseOf(merge: Merge, rested: Rested) {
  const { merges, runs, modified } = rested;
  const [keys, head] = [keysOf(merge), merges.at(-1)!.after];
  const apps = [...new Set(keys.map(appOf))];
  const keysIn = (app: string) => keys.filter((it) => appOf(it) === app);
  const isIn = (run: Run) => agree(keysIn(run.app), run.values, merge.after);
  const own = runs.filter((it) => apps.includes(it.app) && it.untilMs >= merge.ms && isIn(it));
  const later = merges.slice(merges.indexOf(merge) + 1);
  const ranIn = (app: string) => own.some((it) => it.app === app && it.isHealthy);
  // A merge that only undoes a change from the same poll gives that app nothing new.
  const ofPoll = merges.filter((it) => it.number < merge.number && merge.ms - it.ms < 20_000);
  const undoesIn = (app: string) => ofPoll.some((it) => agree(keysIn(app), it.before, merge.after));
  return {
    ...rested,
    ...merge,
    keys,
    apps,
    later,
    ranIn,
    ownRuns: own,
    row: rested.rowOf(merge.number),
    lost: keys.filter((it) => head.get(it) !== merge.after.get(it)),
    hasRun: apps.some(ranIn) && apps.every((it) => ranIn(it) || undoesIn(it)),
    isOnlyUndoing: apps.every(undoesIn),
    isWell: apps.every((it) => !isBroken(it, head) && !modified.has(it)),
    mayHaveFailed: apps.some((app) => modified.has(app) || [merge, ...later].some((it) => isBroken(app, it.after))),
    // A problem counts after two minutes, or once a Pod shows its error. The extra time allows for Fleet's report.
    wasInTrouble: own.some(
      (it) => !ranIn(it.app) && it.untilMs - it.fromMs > (rested.readsPods && lacksImage(it) ? 40_000 : 140_000),
    ),
  };
}

export type Case = ReturnType<typeof caseOf>;

function* intruding({ row }: Case): Iterable<string> {
  if (row !== "") yield "it hears of a GitRepo that it did not touch";
}

function* overclaimed(it: Case): Iterable<string> {
  const { row, hasRun, lost, isWell } = it;
  const claimsRun = row.startsWith("✅");
  if (claimsRun && !hasRun) yield "false green: it never ran";
  const successes = it.successesOf(it.number).filter((text) => !(text.includes("No changes") && it.isOnlyUndoing));
  if (successes.length > 0 && !hasRun && it.wasInTrouble) yield "false green: it was in trouble and never ran, but has a success";
  if (claimsRun && isWell && !row.includes("later changed") && lost.some((key) => !key.endsWith("/image")))
    yield "its values are gone";
  for (const [app = "", state] of it.placesOf(it.number).map((place) => place.split(" | "))) {
    if (state === "deployed" && (!it.ranIn(app) || (isWell && lost.some((key) => appOf(key) === app))))
      yield `false green: status says that it runs in ${app}`;
    if (state === "failed" && !it.mayHaveFailed) yield `blame: status says that it failed in ${app}`;
  }
}

/**
 * A first line with "deployed" names only the pull request's own apps, in versions that have run successfully since its merge.
 */
function* miscalled({ verdictOf, number, apps, appsElsewhere, runs, ms }: Case): Iterable<string> {
  const [, own, instead] =
    /^✅ (.*?) (?:is|are|was|were) deployed to|^↪️ .*; (\w+ .*?) (?:is|are) deployed$/.exec(verdictOf(number)) ?? [];
  const subjects = (own ?? instead)?.replace(/^A change to /, "");
  for (const [app = "", ...words] of subjects?.split(/, | and /).map((it) => it.split(" ")) ?? []) {
    if (appsElsewhere?.includes(app)) continue;
    // The version of a sidecar is the last word too: "cart (redis 7.2 → 7.4)".
    const version = words.at(-1)?.replace(/\)$/, "");
    const isItsImage = ([key, value]: [string, unknown]) => appOf(key) === app && String(value).endsWith(`:${version}`);
    const hasRun = runs.some((it) => it.app === app && it.isHealthy && it.untilMs >= ms && [...it.values].some(isItsImage));
    if (!apps.includes(app)) yield `its first line names ${app}`;
    else if (version !== undefined && !hasRun) yield `false green: ${app} ${version} never ran`;
  }
}

function* misnamed({ row, later, keys, before, mayHaveFailed }: Case): Iterable<string> {
  const [, number] = /(?:Reverted by|Superseded by|later changed by) #(\d+)/.exec(row) ?? [];
  if (number === undefined) return;
  const other = later.find((it) => it.number === Number(number));
  if (other === undefined || !keysOf(other).some((it) => keys.includes(it))) yield "that one changed none of its keys";
  else if (row.includes("Reverted") && !agree(keys, other.after, before)) yield "its keys did not go back";
  else if (row.includes("Reverted") && !mayHaveFailed && keysOf(other).length !== keys.length) yield "that is no exact inverse";
}

function* denied(it: Case): Iterable<string> {
  const { row, later, keys, after, isWell, mayHaveFailed } = it;
  if (/Failed|[fF]ailing|Blocked|Cannot|Image pull/.test(row) && !mayHaveFailed)
    yield "blame: only its neighbours were in trouble";
  if (isWell && /⏳|Cannot|Image pull|Failed|[fF]ailing|Blocked|still deploying/.test(row))
    yield "silence: its bundles are at rest";
  const touches = (other: Merge) => keysOf(other).some((key) => keys.includes(key));
  // A change that undoes another one in the same poll changes no cluster.
  if (later.some(touches) || it.merges.some((other) => other.number < it.number && it.ms - other.ms < 20_000 && touches(other)))
    return;
  if (isWell && !row.startsWith("✅ Deployed")) yield "false red: it runs, and nobody has touched its keys";
  if (isWell && !it.apps.every((app) => it.placesOf(it.number).includes(`${app} | deployed`)))
    yield `status does not say that it runs: ${it.placesOf(it.number).join()}`;
  if (keys.some((key) => isFault(after.get(key))) && !/Failed|[fF]ailing/.test(row)) yield "silence: it broke its bundle";
}

function* misshown({ apps, merges, modified }: Rested): Iterable<string> {
  const head = merges.at(-1)!.after;
  const images = [...head].filter(([it]) => it.endsWith("/image") && !modified.has(appOf(it)));
  for (const [app, own] of Map.groupBy(images, ([key]) => appOf(key))) {
    const versions = own.map(([, image]) => String(image).split("/").at(-1)!);
    const line = apps.find((it) => it.startsWith(`${app} | `)) ?? `no ${app}`;
    const [, version, state, title = ""] = line.split(" | ");
    const named = merges.find((it) => title.startsWith(`#${it.number} `));
    const isRight = isBroken(app, head)
      ? state?.startsWith("failed")
      : state === "deployed" && version?.split(", ").sort().join() === versions.sort().join();
    if (!isRight || (named && !keysOf(named).some((it) => appOf(it) === app))) yield `status shows ${line}`;
  }
}
