import type { DeploymentLocation } from "../../fleet/bundle-record.ts";
import { hash } from "node:crypto";
import { z } from "zod";
import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { type Assignment, type RestoredAssignment, type ProblemRow, cacheProblemRow } from "./assignment.ts";
import type { EarlierProblem } from "./earlier-problem.ts";
import type { StoredHealth } from "./health.ts";
import type { RolloutMemory } from "./memory.ts";

/** A key has 36 bits. Among 1,000 objects, the chance that a changed object gets one of the old keys is 1 in 70 million. */
const keyLength = 6;
/** Enough for 1,000 clusters that each fail at another time, or for 10,000 BundleDeployments in a few states. */
const rowsBytesMax = 64_000;

/** A short hash that identifies an object with its ids. A new key after a restart shows a change that no process has watched. */
export function computeAssignmentKey(...identity: readonly string[]): string {
  return hash("sha1", identity.join(" "), "base64url").slice(0, keyLength);
}

export function computeRedactionKey({ clusterNamespace, clusterName, bundleName }: DeploymentLocation): string {
  return computeAssignmentKey(clusterNamespace, clusterName, bundleName);
}

/**
 * How many commits are stored as possible causes of later problems. Every write includes them, and a GitRepo can have hundreds of
 * bundles. An older change is rarely a cause.
 */
const causesMax = 20;

const stagedValues = ["no", "withLabel", "later", "unconfirmed"] as const;

/**
 * Objects in the same state share a row. Numbers are in base 36, times count from the rollout's start, and Infinity is empty.
 * - Every row begins with `KEYS,changedBy,staged`: the joined keys, an index into `commits`, and an index into `stagedValues`.
 * - A problem adds `hasRun,unhealthyMs`. While it shows, it also adds `brokenMs,codeMs,errorMs,permanentMs,givenMs`, and a 1 if
 *   its resources are only modified (`buildProblemRow`).
 * - After a `;` come `givenBy` as an index and the fields of an earlier problem, if they are set (`buildRowSuffix`).
 *
 * For example, `aaaaaabbbbbb,0,1,0,0,rs,rs,,,;0` has two objects that `commits[0]` changed, and that broke after 1,000 ms (`rs`).
 * `errors` and `redacted` join the `errorKey`s and `redactionKey`s of the problems. Each is absent if there are none.
 */
export const storedAssignments = z.object({
  commits: z.array(z.string()),
  rows: z.array(z.string()),
  errors: z.string().optional(),
  redacted: z.string().optional(),
});
type StoredAssignments = z.infer<typeof storedAssignments>;

interface Row {
  readonly keys: string[];
  readonly brokenMs: number;
  readonly commit: number;
  readonly numbers: number[];
  readonly suffix: string;
}

/**
 * A cached row without a problem, and one assignment that belongs in it. The entry is valid only while `commits` has
 * `commitCount` items, because `buildRowSuffix` writes a healthy object's `givenBy` only if `commits` already has it.
 */
interface HealthyRow {
  readonly assignment: Assignment;
  readonly row: Row;
  readonly commitCount: number;
}

function belongsInRow({ assignment }: HealthyRow, { changedBy, staged, givenBy }: Assignment): boolean {
  return assignment.changedBy === changedBy && assignment.staged === staged && assignment.givenBy === givenBy;
}

/** The index of `brokenMs` in `ProblemRow.numbers`, after `staged`, `hasRun` and `unhealthyMs`. */
const brokenMsIndex = 3;

/** Serializes the assignments, with the oldest problems first. An object that does not fit counts as changed after a restart. */
export function serializeAssignments(memory: RolloutMemory, timer: WakeTimer): StoredAssignments {
  const { startedMs } = memory;
  const commits = listNewestCauses(memory);
  const findOrAddCommit = (commit: string) => (commits.includes(commit) ? commits.indexOf(commit) : commits.push(commit) - 1);
  const rows = new Map<string, Row>();
  const unhealthy: Assignment[] = [];
  // A cache of the last rows without a problem. Most objects have none, and are in one of very few states.
  let healthyRows: readonly HealthyRow[] = [];

  const findOrAddRow = (assignment: Assignment, commit: number, problem: ProblemRow | undefined): Row => {
    const staged = stagedValues.indexOf(assignment.staged);
    const suffix = buildRowSuffix(assignment, { commits, findOrAddCommit, isUnhealthy: problem !== undefined, startedMs });
    const group = `${problem?.group ?? commit * stagedValues.length + staged}${suffix.group}`;
    const existing = rows.get(group);
    if (existing !== undefined) return existing;
    const numbers = [...(problem?.numbers ?? [staged])];
    // `formatRows` sorts by this time, so rows without a problem come last, and are the first to be dropped.
    const brokenMs = problem === undefined ? Number.MAX_VALUE : (numbers[brokenMsIndex] ?? 0);
    const row: Row = { keys: [], brokenMs, commit, numbers, suffix: suffix.text };
    rows.set(group, row);
    return row;
  };
  const addHealthy = (assignment: Assignment, commit: number) => {
    const cached = healthyRows.find((it) => belongsInRow(it, assignment) && it.commitCount === commits.length);
    const row = cached?.row ?? findOrAddRow(assignment, commit, undefined);
    row.keys.push(assignment.key);
    if (cached === undefined) healthyRows = [{ assignment, row, commitCount: commits.length }, ...healthyRows.slice(0, 3)];
  };
  const addUnhealthy = (assignment: Assignment, commit: number, problem: ProblemRow) => {
    const { keys, numbers } = findOrAddRow(assignment, commit, problem);
    keys.push(assignment.key);
    unhealthy.push(assignment);
    // Problems of the same second share the times of the oldest, which is the one that fails the rollout.
    problem.numbers.forEach((it, index) => (numbers[index] = Math.min(it, numbers[index] ?? it)));
  };
  const add = (assignment: Assignment, uid: string) => {
    const commit = findOrAddCommit(assignment.changedBy);
    if (!hasProblemToStore(assignment, timer)) addHealthy(assignment, commit);
    else addUnhealthy(assignment, commit, assignment.problemRow ?? buildProblemRow(assignment, uid, memory));
  };

  memory.bundles.forEach(add);
  memory.deployments.forEach(add);
  return { commits, ...formatRows([...rows.values()], unhealthy) };
}

/** Formats as many keys as fit in `rowsBytesMax`. The keys of the problems get the space that the rows leave. */
function formatRows(rows: readonly Row[], unhealthy: readonly Assignment[]): Omit<StoredAssignments, "commits"> {
  let freeBytes = rowsBytesMax;
  const texts = rows
    .toSorted((one, other) => one.brokenMs - other.brokenMs)
    .flatMap(({ keys, commit, numbers, suffix }) => {
      const state = formatNumbers([commit, ...numbers]) + suffix;
      const fitting = keys.slice(0, Math.max(0, (freeBytes - state.length) / keyLength)).join("");
      freeBytes -= fitting.length + state.length;
      return fitting === "" ? [] : [`${fitting},${state}`];
    });
  const joinFitting = (keys: readonly string[]) => {
    const joined = keys.join("").slice(0, Math.max(0, freeBytes - (freeBytes % keyLength)));
    freeBytes -= joined.length;
    return joined || undefined;
  };
  const redacted = joinFitting(unhealthy.map((it) => it.redactionKey));
  return { rows: texts, redacted, errors: joinFitting(unhealthy.map((it) => it.errorKey)) };
}

/** The last commits that changed anything, oldest first. */
function listNewestCauses({ bundles, deployments }: RolloutMemory): string[] {
  const orders = new Map<string, number>();
  let last: Assignment | undefined;
  const addCause = (it: Assignment) => {
    // Consecutive objects mostly have the same values, which need not be set again.
    if (it.givenBy !== "" && (it.givenBy !== last?.givenBy || it.givenOrder !== last.givenOrder))
      orders.set(it.givenBy, it.givenOrder);
    last = it;
  };
  bundles.forEach(addCause);
  deployments.forEach(addCause);
  const sorted = [...orders].sort(([, one], [, other]) => one - other);
  return sorted.slice(-causesMax).map(([commit]) => commit);
}

interface SuffixOptions {
  readonly commits: readonly string[];
  readonly findOrAddCommit: (commit: string) => number;
  readonly isUnhealthy: boolean;
  readonly startedMs: number;
}

/** The end of a row, from the `;` on. Earlier problems of the same second share a `group`, and so a row. */
function buildRowSuffix({ givenBy, earlier }: Assignment, { commits, findOrAddCommit, isUnhealthy, startedMs }: SuffixOptions) {
  const given = givenBy !== "" && (isUnhealthy || commits.includes(givenBy)) ? findOrAddCommit(givenBy) : Infinity;
  if (earlier === null || !isUnhealthy) {
    const text = given === Infinity ? "" : `;${formatNumbers([given])}`;
    return { text, group: text };
  }
  const { commit, subject, text, others, sinceMs } = earlier;
  const start = `;${formatNumbers([given, findOrAddCommit(commit), subject, text, others])}`;
  return { text: `${start},${formatNumbers([sinceMs - startedMs])}`, group: `${start},${Math.floor(sinceMs / 1_000)}` };
}

function formatNumbers(numbers: readonly number[]): string {
  return numbers.map((it) => (it === Infinity ? "" : Math.floor(it).toString(36))).join();
}

function parseNumbers(fields: readonly string[]): readonly number[] {
  return fields.map((it) => Number.parseInt(it, 36)).map((it) => (Number.isNaN(it) ? Infinity : it));
}

/** A short wait is not stored: every rollout has some, and each costs a write. */
function hasProblemToStore({ health, earlier }: Assignment, timer: WakeTimer): boolean {
  const { code, brokenMs, errorMs, permanentMs, hasRelapsed, okMs } = health;
  // An earlier problem, and a crash loop, are stored until the object has been healthy for long enough to end them.
  if (earlier !== null && !timer.hasPassed(health.okOrModifiedMs + limits.steadyMinMs)) return true;
  if (code === null) return hasRelapsed && !timer.hasPassed(okMs + limits.steadyMaxMs);
  const showsError = code === "AwaitingAgent" || code === "NotInstalled" || errorMs !== Infinity || permanentMs !== Infinity;
  return showsError || hasRelapsed || timer.hasPassed(brokenMs + limits.storedSinceMs);
}

function buildProblemRow(assignment: Assignment, uid: string, { awaitingAgent, startedMs }: RolloutMemory): ProblemRow {
  const { changedBy, staged, hasRun, health } = assignment;
  const { code, brokenMs, codeMs, errorMs, permanentMs } = health;
  const state = [stagedValues.indexOf(staged), Number(hasRun), health.hasRelapsed ? health.unhealthyMs : 0];
  // Each retry after an error changes the code, but no deadline.
  const since = [brokenMs, errorMs === Infinity ? codeMs : Infinity, errorMs, permanentMs, awaitingAgent.get(uid) ?? Infinity];
  const times = code === null ? [] : since.map((it) => it - startedMs);
  const modifiedFlag = code !== null && health.okOrModifiedMs !== Infinity ? [1] : [];
  const group = [changedBy, ...state, ...times.map((it) => Math.floor(it / 1_000)), ...modifiedFlag].join();
  return cacheProblemRow(assignment, { group, numbers: [...state, ...times, ...modifiedFlag] });
}

/** Reads what `serializeAssignments` wrote. The result is by `computeAssignmentKey`. */
export function restoreAssignments({ commits, rows }: StoredAssignments, startedMs: number): Map<string, RestoredAssignment> {
  const restored = new Map<string, RestoredAssignment>();
  for (const row of rows) {
    const [state = "", suffix = ""] = row.split(";");
    const [keys = "", ...fields] = state.split(",");
    const [commit = 0, staged = 0, hasRun, ...health] = parseNumbers(fields);
    const [given = Infinity, ...earlier] = parseNumbers(suffix.split(","));
    const value: RestoredAssignment = {
      changedBy: commits[commit] ?? "",
      staged: stagedValues[staged] ?? "no",
      hasRun: hasRun === 1,
      givenBy: commits[given] ?? "",
      // Only the first `causesMax` commits can be in order (`listNewestCauses`). Any other commit counts as older.
      givenOrder: given < causesMax ? given : -1,
      earlier: restoreEarlierProblem(earlier, commits, startedMs),
      problem: restoreHealth(health, startedMs),
    };
    for (const key of splitAssignmentKeys(keys)) restored.set(key, value);
  }
  return restored;
}

/** Reads the numbers that `buildRowSuffix` writes after `givenBy`; null if the row has none. */
function restoreEarlierProblem(numbers: readonly number[], commits: readonly string[], startedMs: number): EarlierProblem | null {
  const [cause, subject = 0, text = 0, others = 0, sinceMs = 0] = numbers;
  if (cause === undefined) return null;
  return { commit: commits[cause] ?? "", subject, text, others, sinceMs: startedMs + sinceMs };
}

/** Reads the numbers that `buildProblemRow` writes after `hasRun`; undefined if the row has none. */
function restoreHealth([unhealthyMs, ...times]: readonly number[], startedMs: number): StoredHealth | undefined {
  if (unhealthyMs === undefined) return undefined;
  const [broken, code, error, permanent, given, modifiedFlag] = times;
  const at = (offsetMs = Infinity) => startedMs + offsetMs;
  const since = { brokenMs: at(broken), codeMs: at(code), errorMs: at(error), permanentMs: at(permanent), givenMs: at(given) };
  return { unhealthyMs, ...since, ...(modifiedFlag === 1 && { wasOnlyModified: true }) };
}

export function splitAssignmentKeys(keys: string): readonly string[] {
  return Array.from({ length: keys.length / keyLength }, (_, index) => keys.slice(index * keyLength, (index + 1) * keyLength));
}
