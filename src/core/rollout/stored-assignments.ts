import { hash } from "node:crypto";
import { z } from "zod";
import { limits } from "../limits.ts";
import type { Alarm } from "./alarm.ts";
import type { Assignment, Recalled } from "./assignment.ts";
import type { RolloutMemory } from "./memory.ts";

/** 36 bits: among 1,000 objects, a changed one takes an old key once in 70 million times. */
const keyLength = 6;
/** Room for 1,000 clusters that each fail at another time, or for 10,000 BundleDeployments in a few states. */
const rowsBytesMax = 64_000;

/** An object that has another key after a restart was changed while no process was watching. */
export function assignmentKey(...identity: readonly string[]): string {
  return hash("sha1", identity.join(" "), "base64url").slice(0, keyLength);
}

const stagings = ["no", "withLabel", "later", "unconfirmed"] as const;

/**
 * Objects in the same state share a row: `KEYS,COMMIT,STAGED`, with indexes into `commits` and `stagings`. A trouble adds
 * `hasRun`, `unhealthyMs` and the times of `timesOf`, counted from the rollout's start. Numbers are in base 36; Infinity is empty.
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
  numbers: readonly number[];
}

/** Troubles come first, the oldest on top. An object that does not fit counts as changed after a restart. */
export function storeAssignments(memory: RolloutMemory, alarm: Alarm): Stored {
  const commits: string[] = [];
  const rows = new Map<number | string, Row>();
  const errorKeys: string[] = [];
  const add = (assignment: Assignment, uid: string) => {
    const { key, changedBy, hasRun, health } = assignment;
    if (!commits.includes(changedBy)) commits.push(changedBy);
    const commit = commits.indexOf(changedBy);
    const staged = stagings.indexOf(assignment.staged);
    if (!hasTrouble(assignment, alarm)) {
      const group = commit * stagings.length + staged;
      if (!rows.has(group)) rows.set(group, { keys: [], brokenMs: Number.MAX_VALUE, numbers: [commit, staged] });
      rows.get(group)?.keys.push(key);
      return;
    }
    errorKeys.push(assignment.errorKey);
    const state = [commit, staged, Number(hasRun), health.hasRelapsed ? health.unhealthyMs : 0];
    const times = timesOf(assignment, memory.unanswered.get(uid)).map((it) => it - memory.startedMs);
    // Troubles of the same second share the times of the oldest, which is the one that fails the rollout.
    const group = [...state, ...times.map((it) => Math.floor(it / 1_000))].join();
    const row = rows.get(group) ?? { keys: [], brokenMs: times[0] ?? 0, numbers: [] };
    row.numbers = [...state, ...times].map((it, index) => Math.min(it, row.numbers[index] ?? it));
    row.keys.push(key);
    rows.set(group, row);
  };
  memory.bundles.forEach(add);
  memory.deployments.forEach(add);
  let freeBytes = rowsBytesMax;
  const texts = [...rows.values()]
    .sort((one, other) => one.brokenMs - other.brokenMs)
    .flatMap(({ keys, numbers }) => {
      const state = numbers.map((it) => (it === Infinity ? "" : Math.floor(it).toString(36))).join();
      const fitting = keys.slice(0, Math.max(0, (freeBytes - state.length) / keyLength)).join("");
      freeBytes -= fitting.length + state.length;
      return fitting === "" ? [] : [`${fitting},${state}`];
    });
  const errors = errorKeys.join("").slice(0, Math.max(0, freeBytes - (freeBytes % keyLength)));
  return { commits, rows: texts, errors: errors || undefined };
}

/** A short wait is not stored: every rollout has some, and each would cost a write. */
function hasTrouble({ health }: Assignment, alarm: Alarm): boolean {
  const { code, brokenMs, errorMs, permanentMs, hasRelapsed, okMs } = health;
  if (code === null) return hasRelapsed && !alarm.passed(okMs + limits.steadyMaxMs);
  const showsError = code === "AwaitingAgent" || code === "NotInstalled" || errorMs !== Infinity || permanentMs !== Infinity;
  return showsError || hasRelapsed || alarm.passed(brokenMs + limits.storedSinceMs);
}

function timesOf({ health }: Assignment, givenMs = Infinity): readonly number[] {
  if (health.code === null) return [];
  // Each retry after an error changes the code, but no deadline.
  return [health.brokenMs, health.errorMs === Infinity ? health.codeMs : Infinity, health.errorMs, health.permanentMs, givenMs];
}

/** By `assignmentKey`. */
export function recallAssignments({ commits, rows }: Stored, startedMs: number): Map<string, Recalled> {
  const recalled = new Map<string, Recalled>();
  for (const row of rows) {
    const [keys = "", ...fields] = row.split(",");
    const numbers = fields.map((it) => Number.parseInt(it, 36)).map((it) => (Number.isNaN(it) ? Infinity : it));
    const [commit = 0, staged = 0, hasRun, unhealthyMs, ...times] = numbers;
    const at = (index: number) => startedMs + (times[index] ?? Infinity);
    const value: Recalled = {
      changedBy: commits[commit] ?? "",
      staged: stagings[staged] ?? "no",
      hasRun: hasRun === 1,
      trouble:
        unhealthyMs === undefined
          ? undefined
          : { unhealthyMs, brokenMs: at(0), codeMs: at(1), errorMs: at(2), permanentMs: at(3), givenMs: at(4) },
    };
    for (const key of splitKeys(keys)) recalled.set(key, value);
  }
  return recalled;
}

export function splitKeys(keys: string): readonly string[] {
  return Array.from({ length: keys.length / keyLength }, (_, index) => keys.slice(index * keyLength, (index + 1) * keyLength));
}
