import { limits } from "../limits.ts";
import type { Broken } from "./clause.ts";
import type { ReasonCode } from "./rollout.ts";

/**
 * The state of one Bundle or BundleDeployment for the rollout's commit: **ok** (`code` null) or **broken** for a reason. `follow`
 * makes the transitions.
 *
 * - `okMs`: the time when the object last became ok. The hold counts from here.
 * - `brokenMs`: the time when it broke. Deadlines count from here. A recovery of seconds does not reset this time; new work (a
 *   changed deploymentID) and the end of an excused wait do.
 * - `unhealthyMs` adds up if it has **relapsed**: resources that were ready fail repeatedly, for longer than they are healthy in
 *   between (a crash loop).
 * - `errorMs`: the time when applying began to fail. The agent's retries hide the error briefly and do not reset this time;
 *   success, a wait for a dependency and new work do.
 */
export interface Health {
  code: ReasonCode | null;
  message: string;
  /** The time at which `code` last changed. */
  codeMs: number;
  /** Infinity while broken. */
  okMs: number;
  /**
   * Like `okMs`, but ignores problems that only some scopes count: modified resources of a BundleDeployment (`modified: ignore`),
   * and a Bundle's clusters outside of the target.
   */
  soundMs: number;
  /** Infinity before it was broken. */
  brokenMs: number;
  /** The total time that resources were not ready, up to the last recovery. Reset once they were healthy for as long. */
  unhealthyMs: number;
  /** The last recovery was too short to count. */
  hasRelapsed: boolean;
  /** Infinity while nothing fails. */
  errorMs: number;
  errorMessage: string;
  /** A resource has failed and is not progressing (`nonReadyStatus[].summary.error`). */
  isResourceError: boolean;
  /** BundleDeployments only: the last deploymentID seen, "" before. */
  deploymentId: string;
  /** BundleDeployments only: the last `reportedMs` seen. */
  reportedMs: number;
  /** Only the first change of the deploymentID and the first ok count as progress, so that progress cannot repeat for ever. */
  hasMoved: boolean;
  hasBeenOk: boolean;
  /** BundleDeployments only: the agent had work, or failed at it, since the rollout began or this process first saw it. */
  hasWorked: boolean;
}

/** The stored times of a Bundle or BundleDeployment that was broken when an earlier process ended. */
export interface Trouble {
  readonly brokenMs: number;
  readonly errorMs: number;
  /** 0 unless the BundleDeployment had relapsed. */
  readonly unhealthyMs: number;
  /** See `RolloutMemory.unanswered`; null if the agent has answered. */
  readonly givenMs: number | null;
}

export function newHealth(deploymentId: string, trouble: Trouble | undefined): Health {
  const hasRelapsed = trouble !== undefined && trouble.unhealthyMs > 0;
  return {
    code: "ClusterMissing",
    message: "",
    codeMs: Infinity,
    okMs: Infinity,
    soundMs: Infinity,
    brokenMs: trouble?.brokenMs ?? Infinity,
    unhealthyMs: trouble?.unhealthyMs ?? 0,
    hasRelapsed,
    errorMs: trouble?.errorMs ?? Infinity,
    errorMessage: "",
    isResourceError: false,
    deploymentId,
    reportedMs: 0,
    hasMoved: false,
    hasBeenOk: hasRelapsed,
    hasWorked: false,
  };
}

/** Waits that are not failures, however long they last. */
export const isExcused: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "Paused",
  "DependencyWait",
  "OffSchedule",
  "WaitingForValues",
]);
/** Codes that keep an earlier error: the agent is about to retry, or has not reported yet. */
const keepsError: ReadonlySet<ReasonCode> = new Set<ReasonCode>(["WaitApplied", "OutOfSync", "BundleNotObserved"]);
const isWork: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "OutOfSync",
  "WaitApplied",
  "AwaitingAgent",
  "ErrApplied",
  "NotInstalled",
  "NotReady",
]);
const isError: ReadonlySet<ReasonCode> = new Set<ReasonCode>(["ErrApplied", "BundleError"]);

/** Updates the health with the current finding. `isNewWork`: the content to deploy changed, so earlier problems do not count. */
export function follow(
  health: Health,
  { found, isSound, isNewWork }: { found: Broken | null; isSound: boolean; isNewWork: boolean },
  now: number,
): void {
  const code = found?.code ?? null;
  if (isNewWork) {
    health.brokenMs = Infinity;
    health.errorMs = Infinity;
    health.errorMessage = "";
    health.unhealthyMs = 0;
    health.hasRelapsed = false;
  } else if (health.code !== code) endCode(health, now);
  if (code === null) {
    if (health.okMs === Infinity) health.okMs = now;
    health.errorMs = Infinity;
    health.errorMessage = "";
    health.hasBeenOk = true;
  } else {
    const hasRecovered = health.okMs !== Infinity && now - health.okMs >= limits.steadyMinMs;
    if (health.brokenMs === Infinity || hasRecovered) health.brokenMs = now;
    if (code === "NotReady" && health.okMs !== Infinity) followRelapse(health, now);
    health.okMs = Infinity;
    health.hasWorked ||= isWork.has(code);
    followError(health, { code, message: found?.message ?? "" }, now);
  }
  if (health.code !== code || health.codeMs === Infinity) health.codeMs = now;
  health.code = code;
  health.message = found?.message ?? "";
  if (!isSound) health.soundMs = Infinity;
  else if (health.soundMs === Infinity) health.soundMs = now;
}

/** Ends the period of the current code, before another code replaces it. */
function endCode(health: Health, now: number): void {
  const { code, codeMs, hasBeenOk } = health;
  // An excused wait does not count towards the deadline.
  if (code !== null && isExcused.has(code)) health.brokenMs = Infinity;
  if (code === "NotReady" && hasBeenOk) health.unhealthyMs += now - codeMs;
}

function followRelapse(health: Health, now: number): void {
  const { unhealthyMs, okMs } = health;
  health.hasRelapsed = unhealthyMs > 0 && now - okMs < Math.max(limits.steadyMinMs, Math.min(unhealthyMs, limits.steadyMaxMs));
  if (!health.hasRelapsed) health.unhealthyMs = 0;
}

/**
 * The time from which the health counts as stable. After relapses that reached the deadline it must first stay ok for as long, or
 * each round of a crash loop would be reported as a recovery.
 */
export function steadySinceMs({ okMs, unhealthyMs, hasRelapsed }: Health, deadlineMs: number): number {
  return hasRelapsed && unhealthyMs >= deadlineMs ? okMs + Math.min(deadlineMs, limits.steadyMaxMs) : okMs;
}

/** The time at which relapses add up to the deadline; Infinity without a relapse. A short dip is never enough. */
export function relapseDueMs({ codeMs, unhealthyMs, hasRelapsed }: Health, deadlineMs: number): number {
  return hasRelapsed ? codeMs + Math.max(limits.relapseMinMs, deadlineMs - unhealthyMs) : Infinity;
}

function followError(health: Health, { code, message }: { code: ReasonCode; message: string }, now: number): void {
  if (isError.has(code)) {
    health.errorMs = Math.min(health.errorMs, now);
    health.errorMessage = message;
  } else if (!keepsError.has(code)) {
    health.errorMs = Infinity;
    health.errorMessage = "";
  }
}
