import { silenceMaxMs } from "../fleet/checkins.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import type { Alarm } from "./alarm.ts";
import type { Scope } from "./scope.ts";
import type { ReasonCode } from "./rollout.ts";
import { isExcused, relapseDueMs, type Health, steadySinceMs } from "./health.ts";

/** The verdict on one bundle on one cluster, in one scope. */
export interface Verdict {
  readonly status: "ready" | "updating" | "paused" | "offline" | "failed";
  /** Since when it is ready; Infinity if it is not. */
  readonly okMs: number;
  /** The deadline has passed, and Fleet reports no error. */
  readonly isOverdue: boolean;
  /** The wait is not a failure, however long it lasts. */
  readonly isExcused: boolean;
}

const updating: Verdict = { status: "updating", okMs: Infinity, isOverdue: false, isExcused: false };
const waiting: Verdict = { status: "updating", okMs: Infinity, isOverdue: false, isExcused: true };
const paused: Verdict = { status: "paused", okMs: Infinity, isOverdue: false, isExcused: true };
const offline: Verdict = { status: "offline", okMs: Infinity, isOverdue: false, isExcused: true };
const failed: Verdict = { status: "failed", okMs: Infinity, isOverdue: false, isExcused: false };
const overdue: Verdict = { status: "failed", okMs: Infinity, isOverdue: true, isExcused: false };

/**
 * Judges one BundleDeployment in one scope. The agent's work has a deadline for each cluster. The work of Fleet's controllers
 * (`OutOfSync` and the like) is judged for the whole rollout, in find-failure.ts.
 */
export function verdictOf(
  { health, cluster, scope }: { health: Health; cluster: ClusterRecord | null; scope: Scope },
  alarm: Alarm,
): Verdict {
  const { code } = health;
  if (code === null) return readySince(steadySinceMs(health, scope.timing.notReadyDeadlineMs));
  if (scope.modified === "ignore" && health.soundMs !== Infinity) return readySince(health.soundMs);
  if (code === "Paused") return paused;
  if (isExcused.has(code)) return waiting;
  if (agentReasons.has(code) && isOffline(cluster, alarm)) return offline;
  // A cluster that was offline gets the full deadline once it is back.
  const brokenMs = Math.max(health.brokenMs, cluster?.backMs ?? 0);
  const deadline = failsAt(health, { timing: scope.timing, brokenMs });
  // An agent that has not checked in since may be offline, which shows only after 45 min, and its resources may be ready by now.
  // A check-in has the GitRepo judged again.
  if (deadline?.needsCheckin === true && cluster !== null && cluster.lastSeenMs < health.brokenMs) return waiting;
  if (deadline === null || !alarm.passed(deadline.atMs)) return updating;
  return deadline.isOverdue ? overdue : failed;
}

function readySince(okMs: number): Verdict {
  return { status: "ready", okMs, isOverdue: false, isExcused: false };
}

const agentReasons: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "WaitApplied",
  "AwaitingAgent",
  "ErrApplied",
  "NotInstalled",
  "NotReady",
  "Modified",
  "NotMonitored",
]);

interface Deadline {
  readonly atMs: number;
  readonly isOverdue: boolean;
  /** The status says only "not done", and is stale if the agent has gone silent. A failure then needs a later check-in. */
  readonly needsCheckin: boolean;
}

/** The time at which a problem becomes a failure if nothing changes; null if never. `brokenMs`: the start of its deadline. */
function failsAt(health: Health, { timing, brokenMs }: Pick<Scope, "timing"> & Pick<Health, "brokenMs">): Deadline | null {
  const graceMs = Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
  const { code, codeMs, errorMs } = health;
  const error = { isOverdue: false, needsCheckin: false };
  switch (code) {
    case "NotInstalled":
      // Helm's errors of this kind are not tried again (fleet-facts §2.1).
      return { ...error, atMs: codeMs + limits.errorGraceMinMs };
    case "ErrApplied":
      return { ...error, atMs: errorMs + graceMs };
    case "Modified":
      return { ...error, atMs: codeMs + graceMs };
    case "NotReady":
      if (health.isResourceError) return { ...error, atMs: codeMs + graceMs };
      return {
        atMs: Math.min(brokenMs + timing.notReadyDeadlineMs, relapseDueMs(health, timing.notReadyDeadlineMs)),
        isOverdue: false,
        // The agent reports each round of a crash loop, which shows that it is online.
        needsCheckin: !health.hasRelapsed,
      };
    case "WaitApplied":
    case "AwaitingAgent":
    case "NotMonitored":
      return errorMs === Infinity
        ? { atMs: brokenMs + timing.notReadyDeadlineMs, isOverdue: true, needsCheckin: true }
        : { ...error, atMs: errorMs + graceMs };
    default:
      return null;
  }
}

/**
 * True if the agent never checked in, or not within max(3 × its interval, 45 min), Fleet's own proposal (fleet-facts §2.4). An
 * unknown cluster counts as online, so the deadlines apply.
 */
function isOffline(cluster: ClusterRecord | null, alarm: Alarm): boolean {
  if (cluster === null) return false;
  if (cluster.lastSeenMs === 0) return true;
  return alarm.passed(cluster.lastSeenMs + silenceMaxMs(cluster));
}
