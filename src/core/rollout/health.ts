import { limits } from "../limits.ts";
import type { Broken } from "./clause.ts";
import { type ReasonCode, reasonCodes } from "./reason-codes.ts";

/** A relapse counts as a failure only after it has lasted this long: a short dip is not a crash loop. */
const relapseMinMs = 60_000;

/**
 * The state of one Bundle or BundleDeployment, whichever commit it names: **ok** (`code` null) or **broken** for a reason. `follow`
 * makes the transitions.
 *
 * - `okMs`: the time when the object last became ok. The settle time counts from here.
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
  /** Like `okMs`, but ignores modified resources, which some scopes do not count (`modified: ignore`). */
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
  /** Since when it shows an error that no retry mends; Infinity if it does not. */
  permanentMs: number;
  /** A resource has failed and is not progressing (`nonReadyStatus[].summary.error`). */
  isResourceError: boolean;
  /** BundleDeployments only: the last `reportedMs` seen. */
  reportedMs: number;
  /** Only the first ok counts as progress, so that progress cannot repeat for ever. */
  hasBeenOk: boolean;
  /** BundleDeployments only: the agent had work, or failed at it, since the rollout began or this process first saw it. */
  hasWorked: boolean;
}

/** The stored times of a Bundle or BundleDeployment that was broken when an earlier process ended. */
export interface Trouble extends Readonly<Pick<Health, "brokenMs" | "codeMs" | "errorMs" | "permanentMs">> {
  /** 0 unless the BundleDeployment had relapsed. */
  readonly unhealthyMs: number;
  /** See `RolloutMemory.unanswered`; Infinity if the agent has answered. */
  readonly givenMs: number;
}

export function newHealth(): Health {
  return {
    code: "ClusterMissing",
    message: "",
    codeMs: Infinity,
    okMs: Infinity,
    soundMs: Infinity,
    brokenMs: Infinity,
    unhealthyMs: 0,
    hasRelapsed: false,
    errorMs: Infinity,
    permanentMs: Infinity,
    errorMessage: "",
    isResourceError: false,
    reportedMs: 0,
    hasBeenOk: false,
    hasWorked: false,
  };
}

/** Continues the deadlines of an earlier process, for the problems that still show. */
export function backdate(health: Health, trouble: Trouble): void {
  health.unhealthyMs = trouble.unhealthyMs;
  health.hasRelapsed = trouble.unhealthyMs > 0;
  health.hasBeenOk ||= health.hasRelapsed;
  if (health.code === null) return;
  health.brokenMs = Math.min(health.brokenMs, trouble.brokenMs);
  health.codeMs = Math.min(health.codeMs, trouble.codeMs);
  if (health.errorMs !== Infinity || reasonCodes[health.code].error === "kept")
    health.errorMs = Math.min(health.errorMs, trouble.errorMs);
  if (health.permanentMs !== Infinity) health.permanentMs = Math.min(health.permanentMs, trouble.permanentMs);
}

export interface Finding {
  readonly found: Broken | null;
  readonly isSound: boolean;
  /** What the agent has to deploy has changed, so earlier problems do not count. */
  readonly isNewWork: boolean;
  readonly isPermanent: boolean;
}

/** Updates the health with the current finding. */
export function follow(health: Health, { found, isSound, isNewWork, isPermanent }: Finding, now: number): void {
  const code = found?.code ?? null;
  if (isNewWork) {
    health.okMs = Infinity;
    health.soundMs = Infinity;
    health.codeMs = Infinity;
    health.permanentMs = Infinity;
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
    health.hasWorked ||= reasonCodes[code].isWork === true;
    followError(health, { code, message: found?.message ?? "" }, now);
  }
  if (isPermanent) health.permanentMs = Math.min(health.permanentMs, now);
  else if (code === null || reasonCodes[code].error !== "kept") health.permanentMs = Infinity;
  if (health.code !== code || health.codeMs === Infinity) health.codeMs = now;
  health.code = code;
  health.message = found?.message ?? "";
  if (!isSound) health.soundMs = Infinity;
  else if (health.soundMs === Infinity) health.soundMs = now;
}

/** Ends the period of the current code, before another code replaces it. */
function endCode(health: Health, now: number): void {
  const { code, codeMs, hasBeenOk } = health;
  if (code !== null && reasonCodes[code].deadline === "suspended") health.brokenMs = Infinity;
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
  return hasRelapsed ? codeMs + Math.max(relapseMinMs, deadlineMs - unhealthyMs) : Infinity;
}

function followError(health: Health, { code, message }: { code: ReasonCode; message: string }, now: number): void {
  if (reasonCodes[code].error === "shown") {
    health.errorMs = Math.min(health.errorMs, now);
    health.errorMessage = message;
  } else if (reasonCodes[code].error !== "kept") {
    health.errorMs = Infinity;
    health.errorMessage = "";
  }
}
