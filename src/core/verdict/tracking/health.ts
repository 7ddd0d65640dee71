import { limits } from "../../limits.ts";
import type { Violation } from "../ready-rule/clause.ts";
import { type ReasonCode, reasonCodes } from "../reasons/reason-codes.ts";
import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { serializeCause } from "../../released/cause.ts";
import type { Timing } from "../timing.ts";

/** A relapse counts as a failure only after it has lasted this long: a short outage is not a crash loop. */
const relapseMinMs = 60_000;
/** Work (a deployment id that the agent was given) that has run for this long is no longer being rolled out. */
const establishedMs = 60_000;

/**
 * The state of one Bundle or BundleDeployment, whichever commit it names: **ok** (`code` null) or **broken** for a reason. Only
 * this file changes it.
 * - `okMs`: the time when the object last became ok. The settle time counts from here.
 * - `brokenMs`: the time when it broke. Deadlines count from here. A recovery of seconds does not reset this time; new work (a
 *   changed deploymentID), the end of a wait without a deadline, and a new problem of resources that were only modified do.
 * - `unhealthyMs` adds up if it has **relapsed**: resources that were ready fail repeatedly, and serve in between for less than
 *   twice as long as they have been down (a crash loop).
 * - It is **reduced** if it was healthy and now has too few Pods, while at least half still serve. That has no deadline, and its
 *   time does not count for a later outage.
 * - `errorMs`: the time when applying began to fail. The agent's retries hide the error briefly and do not reset this time;
 *   success, a wait for a dependency and new work do.
 *
 * `unhealthyMs` and `longestErrorMs` are durations. Every other field that ends in `Ms` is a point in time.
 */
export type ObjectHealth = Readonly<MutableHealth>;

interface MutableHealth {
  code: ReasonCode | null;
  message: string;
  /** The time at which `code` last changed. */
  codeMs: number;
  /** Infinity while broken. */
  okMs: number;
  /** Like `okMs`, but ignores modified resources, which some scopes do not count (`modified: ignore`). */
  okOrModifiedMs: number;
  /** Like `okOrModifiedMs`, but also continues while the object is reduced. */
  servingMs: number;
  /** True once the present work has served for `establishedMs`. */
  isEstablished: boolean;
  /** If this is set, `code` is NotReady, and `codeMs` is the time at which the object became reduced. */
  isReduced: boolean;
  /** Infinity before it was broken. */
  brokenMs: number;
  /** The total time that resources were not ready, up to the last recovery. Reset once they were healthy for as long. */
  unhealthyMs: number;
  /** The longest of those times that ended with a failed resource. */
  longestErrorMs: number;
  /** The last recovery was too short to count. */
  hasRelapsed: boolean;
  /** Infinity while nothing fails. */
  errorMs: number;
  errorMessage: string;
  /** Since when the object shows an error that no retry fixes; Infinity if it does not. */
  permanentMs: number;
  /** A resource has failed and is not progressing (`nonReadyStatus[].summary.error`). */
  isResourceError: boolean;
  /** Whether a resource is missing, and whether a workload is unavailable. `code` shows only the first violated clause. */
  missingResource: TimedFlag;
  outage: TimedFlag;
  /** Only the first ok counts as progress, so that progress cannot repeat for ever. */
  hasBeenOk: boolean;
}

/** A boolean, and the time since which this process has seen that value. */
export interface TimedFlag {
  readonly isOn: boolean;
  readonly sinceMs: number;
}

const unseen: TimedFlag = { isOn: false, sinceMs: Infinity };

/** A cache of the newest flags. One update sets the same flag for thousands of BundleDeployments, and they share one object. */
const newestFlags = { on: unseen, off: unseen };

function updateFlag(before: TimedFlag, isOn: boolean, now: number): TimedFlag {
  if (before.isOn === isOn && before !== unseen) return before;
  const kind = isOn ? "on" : "off";
  if (newestFlags[kind].sinceMs !== now) newestFlags[kind] = { isOn, sinceMs: now };
  return newestFlags[kind];
}

/** Since when all resources exist and are ready, even if some of their fields differ; Infinity if not. */
export function getRunningSinceMs({ okOrModifiedMs, missingResource }: ObjectHealth): number {
  return missingResource.isOn ? Infinity : Math.max(okOrModifiedMs, missingResource.sinceMs);
}

/** The stored times of a Bundle or BundleDeployment that was broken when an earlier process ended. */
export interface StoredHealth extends Readonly<Pick<ObjectHealth, "brokenMs" | "codeMs" | "errorMs" | "permanentMs">> {
  /** 0 unless the BundleDeployment had relapsed. */
  readonly unhealthyMs: number;
  /** See `RolloutMemory.awaitingAgent`; Infinity if the agent has responded. */
  readonly givenMs: number;
  /** True if the object's resources were only modified. */
  readonly wasOnlyModified?: boolean;
}

/** The values for work that has only just begun. */
const initialValues = {
  codeMs: Infinity,
  okMs: Infinity,
  okOrModifiedMs: Infinity,
  servingMs: Infinity,
  isEstablished: false,
  isReduced: false,
  brokenMs: Infinity,
  unhealthyMs: 0,
  longestErrorMs: 0,
  hasRelapsed: false,
  errorMs: Infinity,
  errorMessage: "",
  permanentMs: Infinity,
  missingResource: unseen,
  outage: unseen,
};

export function newHealth(): ObjectHealth {
  return { code: "ClusterMissing", message: "", isResourceError: false, hasBeenOk: false, ...initialValues };
}

/** Lets the next ok count as progress again. */
export function resetFirstOk(health: MutableHealth): void {
  health.hasBeenOk = false;
}

/** Marks the current work as established, because an earlier process has seen it run. */
export function markEstablished(health: MutableHealth): void {
  health.isEstablished = true;
}

/** Continues the deadlines of an earlier process, for the problems that still show. Call this after `updateHealth`. */
export function resumeDeadlines(health: MutableHealth, stored: StoredHealth): void {
  health.unhealthyMs = stored.unhealthyMs;
  health.hasRelapsed = stored.unhealthyMs > 0;
  health.hasBeenOk ||= health.hasRelapsed;
  // Resources that were only modified have another problem now. That problem gets a new deadline, as in `updateBrokenSince`.
  const hasNewProblem = stored.wasOnlyModified === true && health.okOrModifiedMs === Infinity;
  if (health.code === null || hasNewProblem) return;
  health.brokenMs = Math.min(health.brokenMs, stored.brokenMs);
  health.codeMs = Math.min(health.codeMs, stored.codeMs);
  if (health.missingResource.isOn) health.missingResource = { isOn: true, sinceMs: health.codeMs };
  if (health.errorMs !== Infinity || reasonCodes[health.code].error === "kept")
    health.errorMs = Math.min(health.errorMs, stored.errorMs);
  if (health.permanentMs !== Infinity) health.permanentMs = Math.min(health.permanentMs, stored.permanentMs);
}

export interface HealthObservation {
  readonly violation: Violation | null;
  /** True if nothing is wrong, or only that live resources are modified. */
  readonly isOkOrModified: boolean;
  /** What the agent has to deploy has changed, so earlier problems do not count. */
  readonly isNewWork: boolean;
  readonly isPermanent: boolean;
  /** Absent for a Bundle. */
  readonly resources?: Pick<BundleDeploymentRecord, "resourceError" | "hasMissingResource" | "hasOutage" | "isHalfAvailable">;
  /** The agent was offline and has only just begun the work, so its deadline starts now. */
  readonly hasReconnected: boolean;
}

/**
 * Applies an observation. Afterwards `okMs` is finite if `code` is null, and otherwise `brokenMs` is. The order of the steps
 * matters, because the first steps read fields that the later steps overwrite.
 */
export function updateHealth(health: MutableHealth, observation: HealthObservation, now: number): void {
  const { code = null, message = "" } = observation.violation ?? {};
  if (observation.hasReconnected) health.brokenMs = Infinity;
  if (observation.isNewWork) Object.assign(health, initialValues);
  health.isEstablished ||= now - health.servingMs >= establishedMs;
  const isReduced = code === "NotReady" && observation.resources?.isHalfAvailable === true && health.isEstablished;

  // Step 1: change the code. `okMs`, `okOrModifiedMs`, `servingMs` and `isResourceError` still describe the previous observation.
  const hasJustGoneDown = code === "NotReady" && !isReduced && health.servingMs !== Infinity;
  if (hasJustGoneDown) updateRelapse(health, now);
  updateCode(health, { code, isReduced }, now);
  if (code === null) health.hasBeenOk = true;
  else updateBrokenSince(health, observation, now);

  // Step 2: overwrite the remaining fields. The helpers read the new `code`, `isReduced` and `message`.
  health.message = message;
  updateResources(health, observation, now);
  health.okMs = code === null ? Math.min(health.okMs, now) : Infinity;
  health.okOrModifiedMs = observation.isOkOrModified ? Math.min(health.okOrModifiedMs, now) : Infinity;
  health.servingMs = observation.isOkOrModified || isReduced ? Math.min(health.servingMs, now) : Infinity;
  updateError(health, observation, now);
}

/**
 * Restarts `brokenMs` if the object's state has just got worse, and the better state had lasted for `limits.steadyMinMs`.
 * From best to worst, the states are ok, modified, reduced and down. So time as modified or reduced does not count for an outage.
 * `health.isReduced` must already be new, and the three times that are read here must still be those of the previous observation.
 */
function updateBrokenSince(health: MutableHealth, { isOkOrModified }: HealthObservation, now: number): void {
  // When the better state began; Infinity if the previous observation was no better than this one.
  let healthierSinceMs = health.servingMs;
  if (isOkOrModified) healthierSinceMs = health.okMs;
  else if (health.isReduced) healthierSinceMs = health.okOrModifiedMs;
  const hasRecovered = now - healthierSinceMs >= limits.steadyMinMs;
  if (health.brokenMs === Infinity || hasRecovered) health.brokenMs = now;
  health.hasBeenOk ||= hasRecovered;
}

function updateResources(health: MutableHealth, { resources }: HealthObservation, now: number): void {
  health.isResourceError = resources?.resourceError === true;
  health.missingResource = updateFlag(health.missingResource, resources?.hasMissingResource === true, now);
  health.outage = updateFlag(health.outage, resources?.hasOutage === true && !health.isReduced, now);
}

function updateCode(health: MutableHealth, next: Pick<MutableHealth, "code" | "isReduced">, now: number): void {
  // `codeMs` is Infinity for a new object and after new work (`initialValues`). No earlier code has to be ended then.
  const hasEarlierCode = health.codeMs !== Infinity;
  if (hasEarlierCode && health.code === next.code && health.isReduced === next.isReduced) return;
  if (hasEarlierCode) endCode(health, now);
  health.code = next.code;
  health.isReduced = next.isReduced;
  health.codeMs = now;
}

/** Ends the period of the current code, before another code replaces it. */
function endCode(health: MutableHealth, now: number): void {
  const { code, codeMs, hasBeenOk, isReduced } = health;
  if (code !== null && reasonCodes[code].deadline === "suspended") health.brokenMs = Infinity;
  // Only an outage of resources that have been ready can be part of a crash loop. A slow first start cannot.
  const wasOutage = code === "NotReady" && hasBeenOk && !isReduced;
  if (!wasOutage) return;
  health.unhealthyMs += now - codeMs;
  if (health.isResourceError) health.longestErrorMs = Math.max(health.longestErrorMs, now - codeMs);
}

/** Decides whether an outage that begins now continues a crash loop. If it does not, the earlier outages no longer count. */
function updateRelapse(health: MutableHealth, now: number): void {
  health.hasRelapsed =
    health.unhealthyMs > 0 && now - health.servingMs < Math.max(limits.steadyMinMs, getRelapseWindowMs(health));
  if (!health.hasRelapsed) Object.assign(health, { unhealthyMs: 0, longestErrorMs: 0 });
}

/** How long after its recovery a new outage still belongs to the same crash loop. */
export function getRelapseWindowMs({ unhealthyMs }: ObjectHealth): number {
  return Math.min(2 * unhealthyMs, limits.steadyMaxMs);
}

/**
 * The time from which the health counts as stable. After relapses that amount to a failure, the object must first stay ok for
 * `notReadyDeadlineMs` (at most `limits.steadyMaxMs`). Otherwise each round of a crash loop would be reported as a recovery.
 * `sinceMs` is `okMs`, or `getRunningSinceMs` if modified resources do not count.
 */
export function getStableSinceMs(health: ObjectHealth, timing: Omit<Timing, "maxHoldMs">, sinceMs = health.okMs): number {
  const { unhealthyMs, longestErrorMs, hasRelapsed } = health;
  const { notReadyDeadlineMs, errorGraceMs } = timing;
  const hasFailed = unhealthyMs >= notReadyDeadlineMs || longestErrorMs >= Math.max(errorGraceMs, limits.errorGraceMinMs);
  return hasRelapsed && hasFailed ? sinceMs + Math.min(notReadyDeadlineMs, limits.steadyMaxMs) : sinceMs;
}

/** Until when the object is in a crash loop: Infinity during a round, and -Infinity if it has not relapsed. */
export function getRelapseEndMs(health: ObjectHealth): number {
  return health.hasRelapsed ? health.servingMs + getRelapseWindowMs(health) : -Infinity;
}

/** The time at which relapses add up to the deadline; Infinity without a relapse. A short outage is never enough. */
export function getRelapseDeadlineMs({ codeMs, unhealthyMs, hasRelapsed }: ObjectHealth, deadlineMs: number): number {
  return hasRelapsed ? codeMs + Math.max(relapseMinMs, deadlineMs - unhealthyMs) : Infinity;
}

/** Tracks since when an error lasts. Any other code ends the error, except the codes that the agent's retries pass through. */
function updateError(health: MutableHealth, { isPermanent }: HealthObservation, now: number): void {
  const error = health.code === null ? undefined : reasonCodes[health.code].error;
  if (isPermanent) health.permanentMs = Math.min(health.permanentMs, now);
  else if (error !== "kept") health.permanentMs = Infinity;
  if (error === "kept") return;
  health.errorMs = error === "shown" ? Math.min(health.errorMs, now) : Infinity;
  health.errorMessage = error === "shown" ? health.message : "";
}

/**
 * Fleet's message about the problem, with "not ready since" if the message shows only progress. Uses a time and not a duration,
 * so that the text stays the same while the problem lasts.
 */
export function formatHealthMessage({ code, message, errorMessage, brokenMs, isResourceError }: ObjectHealth): string {
  if (errorMessage !== "") return errorMessage;
  const showsOnlyProgress = code === "NotReady" && !isResourceError && message !== "" && Number.isFinite(brokenMs);
  return showsOnlyProgress
    ? serializeCause({ notReady: { since: new Date(brokenMs).toISOString().slice(11, 16) }, text: message })
    : message;
}
