import { hash } from "node:crypto";
import { z } from "zod";
import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import { type Assignment, type Recalled, type TroubleRow, keepTroubleRow } from "./assignment.ts";
import type { EarlierTrouble } from "./earlier-trouble.ts";
import type { StoredHealth } from "./health.ts";
import type { RolloutMemory } from "./memory.ts";

/** A key has 36 bits. Among 1,000 objects, the chance that a changed object gets one of the old keys is 1 in 70 million. */
const keyLength = 6;
/** Enough for 1,000 clusters that each fail at another time, or for 10,000 BundleDeployments in a few states. */
const rowsBytesMax = 64_000;

/** A short hash that identifies an object with its ids. A new key after a restart shows a change that no process has watched. */
export function assignmentKey(...identity: readonly string[]): string {
  return hash("sha1", identity.join(" "), "base64url").slice(0, keyLength);
}

/**
 * How many commits are stored as possible causes of later trouble. Every write carries them, and a GitRepo can have hundreds of
 * bundles. An older change is rarely a cause.
 */
const causesMax = 20;

const stagings = ["no", "withLabel", "later", "unconfirmed"] as const;

/**
 * Objects in the same state share a row: `KEYS,COMMIT,STAGED`, with indexes into `commits` and `stagings`. A trouble adds
 * `hasRun`, `unhealthyMs`, the times of `troubleRowOf` counted from the rollout's start, and a 1 if its resources are only
 * modified. Numbers are in base 36; Infinity is empty.
 * After a `;` come `givenBy` as an index and the fields of an earlier trouble; both are absent if there is nothing to say.
 * `errors` joins the `errorKey`s of the troubles, and is absent if there are none.
 */
export const storedAssignments = z.object({
  commits: z.array(z.string()),
  rows: z.array(z.string()),
  errors: z.string().optional(),
});
type Stored = z.infer<typeof storedAssignments>;

interface Row {
  readonly keys: string[];
  readonly brokenMs: number;
  readonly commit: number;
  readonly numbers: number[];
  readonly past: string;
}

/** A row without trouble, with an assignment that belongs in it for as long as no commit is added. */
interface PlainRow {
  readonly assignment: Assignment;
  readonly row: Row;
  readonly commitCount: number;
}

function isAlike({ assignment }: PlainRow, { changedBy, staged, givenBy }: Assignment): boolean {
  return assignment.changedBy === changedBy && assignment.staged === staged && assignment.givenBy === givenBy;
}

/** Serializes the assignments, with the oldest troubles first. An object that does not fit counts as changed after a restart. */
export function storeAssignments(memory: RolloutMemory, alarm: Alarm): Stored {
  const commits = newestCauses(memory);
  const indexOf = (commit: string) => (commits.includes(commit) ? commits.indexOf(commit) : commits.push(commit) - 1);
  const rows = new Map<string, Row>();
  const errorKeys: string[] = [];
  let plain: readonly PlainRow[] = [];
  const add = (assignment: Assignment, uid: string) => {
    const { key, changedBy, errorKey, troubleRow } = assignment;
    const commit = indexOf(changedBy);
    const staged = stagings.indexOf(assignment.staged);
    const trouble = hasTrouble(assignment, alarm) ? (troubleRow ?? troubleRowOf(assignment, uid, memory)) : undefined;
    // Most objects have no trouble, and are in one of very few states.
    const alike =
      trouble === undefined ? plain.find((it) => isAlike(it, assignment) && it.commitCount === commits.length) : undefined;
    if (alike !== undefined) return void alike.row.keys.push(key);
    const past = pastOf(assignment, { commits, indexOf, isTroubled: trouble !== undefined, startedMs: memory.startedMs });
    const group = `${trouble?.group ?? commit * stagings.length + staged}${past.group}`;
    let row = rows.get(group);
    if (row === undefined) {
      const numbers = [...(trouble?.numbers ?? [staged])];
      row = {
        keys: [],
        brokenMs: trouble === undefined ? Number.MAX_VALUE : (numbers[3] ?? 0),
        commit,
        numbers,
        past: past.text,
      };
      rows.set(group, row);
    }
    row.keys.push(key);
    if (trouble === undefined) return void (plain = [{ assignment, row, commitCount: commits.length }, ...plain.slice(0, 3)]);
    errorKeys.push(errorKey);
    // Troubles of the same second share the times of the oldest, which is the one that fails the rollout.
    const { numbers } = row;
    trouble.numbers.forEach((it, index) => (numbers[index] = Math.min(it, numbers[index] ?? it)));
  };
  memory.bundles.forEach(add);
  memory.deployments.forEach(add);
  let freeBytes = rowsBytesMax;
  const texts = [...rows.values()]
    .sort((one, other) => one.brokenMs - other.brokenMs)
    .flatMap(({ keys, commit, numbers, past }) => {
      const state = textOf([commit, ...numbers]) + past;
      const fitting = keys.slice(0, Math.max(0, (freeBytes - state.length) / keyLength)).join("");
      freeBytes -= fitting.length + state.length;
      return fitting === "" ? [] : [`${fitting},${state}`];
    });
  const errors = errorKeys.join("").slice(0, Math.max(0, freeBytes - (freeBytes % keyLength)));
  return { commits, rows: texts, errors: errors || undefined };
}

/** The last commits that changed anything, oldest first. */
function newestCauses({ bundles, deployments }: RolloutMemory): string[] {
  const orders = new Map<string, number>();
  let last: Assignment | undefined;
  const note = (it: Assignment) => {
    if (it.givenBy !== "" && (it.givenBy !== last?.givenBy || it.givenOrder !== last.givenOrder))
      orders.set(it.givenBy, it.givenOrder);
    last = it;
  };
  bundles.forEach(note);
  deployments.forEach(note);
  const sorted = [...orders].sort(([, one], [, other]) => one - other);
  return sorted.slice(-causesMax).map(([commit]) => commit);
}

interface PastOptions {
  readonly commits: readonly string[];
  readonly indexOf: (commit: string) => number;
  readonly isTroubled: boolean;
  readonly startedMs: number;
}

/** The end of a row, from the `;` on. Earlier troubles of the same second share a `group`, and so a row. */
function pastOf({ givenBy, earlier }: Assignment, { commits, indexOf, isTroubled, startedMs }: PastOptions) {
  const given = givenBy !== "" && (isTroubled || commits.includes(givenBy)) ? indexOf(givenBy) : Infinity;
  if (earlier === null || !isTroubled) {
    const text = given === Infinity ? "" : `;${textOf([given])}`;
    return { text, group: text };
  }
  const { commit, subject, text, others, sinceMs } = earlier;
  const start = `;${textOf([given, indexOf(commit), subject, text, others])}`;
  return { text: `${start},${textOf([sinceMs - startedMs])}`, group: `${start},${Math.floor(sinceMs / 1_000)}` };
}

function textOf(numbers: readonly number[]): string {
  return numbers.map((it) => (it === Infinity ? "" : Math.floor(it).toString(36))).join();
}

function numbersOf(fields: readonly string[]): readonly number[] {
  return fields.map((it) => Number.parseInt(it, 36)).map((it) => (Number.isNaN(it) ? Infinity : it));
}

/** True if the object has trouble to store. A short wait is not stored: every rollout has some, and each costs a write. */
function hasTrouble({ health, earlier }: Assignment, alarm: Alarm): boolean {
  const { code, brokenMs, errorMs, permanentMs, hasRelapsed, okMs } = health;
  if (earlier !== null && !alarm.passed(health.soundMs + limits.steadyMinMs)) return true;
  if (code === null) return hasRelapsed && !alarm.passed(okMs + limits.steadyMaxMs);
  const showsError = code === "AwaitingAgent" || code === "NotInstalled" || errorMs !== Infinity || permanentMs !== Infinity;
  return showsError || hasRelapsed || alarm.passed(brokenMs + limits.storedSinceMs);
}

function troubleRowOf(assignment: Assignment, uid: string, { unanswered, startedMs }: RolloutMemory): TroubleRow {
  const { changedBy, staged, hasRun, health } = assignment;
  const { code, brokenMs, codeMs, errorMs, permanentMs } = health;
  const state = [stagings.indexOf(staged), Number(hasRun), health.hasRelapsed ? health.unhealthyMs : 0];
  // Each retry after an error changes the code, but no deadline.
  const since = [brokenMs, errorMs === Infinity ? codeMs : Infinity, errorMs, permanentMs, unanswered.get(uid) ?? Infinity];
  const times = code === null ? [] : since.map((it) => it - startedMs);
  const sound = code !== null && health.soundMs !== Infinity ? [1] : [];
  const group = [changedBy, ...state, ...times.map((it) => Math.floor(it / 1_000)), ...sound].join();
  return keepTroubleRow(assignment, { group, numbers: [...state, ...times, ...sound] });
}

/** Reads what `storeAssignments` wrote. The result is by `assignmentKey`. */
export function recallAssignments({ commits, rows }: Stored, startedMs: number): Map<string, Recalled> {
  const recalled = new Map<string, Recalled>();
  for (const row of rows) {
    const [state = "", past = ""] = row.split(";");
    const [keys = "", ...fields] = state.split(",");
    const [commit = 0, staged = 0, hasRun, ...health] = numbersOf(fields);
    const [given = Infinity, ...earlier] = numbersOf(past.split(","));
    const value: Recalled = {
      changedBy: commits[commit] ?? "",
      staged: stagings[staged] ?? "no",
      hasRun: hasRun === 1,
      givenBy: commits[given] ?? "",
      givenOrder: given < causesMax ? given : -1,
      earlier: recallEarlierTrouble(earlier, commits, startedMs),
      trouble: recallHealth(health, startedMs),
    };
    for (const key of splitKeys(keys)) recalled.set(key, value);
  }
  return recalled;
}

/** Reads the numbers that `pastOf` writes after `givenBy`; null if the row has none. */
function recallEarlierTrouble(numbers: readonly number[], commits: readonly string[], startedMs: number): EarlierTrouble | null {
  const [cause, subject = 0, text = 0, others = 0, sinceMs = 0] = numbers;
  if (cause === undefined) return null;
  return { commit: commits[cause] ?? "", subject, text, others, sinceMs: startedMs + sinceMs };
}

/** Reads the numbers that `troubleRowOf` writes after `hasRun`; undefined if the row has none. */
function recallHealth([unhealthyMs, ...times]: readonly number[], startedMs: number): StoredHealth | undefined {
  if (unhealthyMs === undefined) return undefined;
  const at = (index: number) => startedMs + (times[index] ?? Infinity);
  const since = { brokenMs: at(0), codeMs: at(1), errorMs: at(2), permanentMs: at(3), givenMs: at(4) };
  return { unhealthyMs, ...since, ...(times[5] === 1 && { wasSound: true }) };
}

export function splitKeys(keys: string): readonly string[] {
  return Array.from({ length: keys.length / keyLength }, (_, index) => keys.slice(index * keyLength, (index + 1) * keyLength));
}
