import { limits } from "../../limits.ts";
import type { Broken } from "../ready-rule/clause.ts";
import { type ReasonCode, reasonCodes } from "../reasons/reason-codes.ts";
import type { BundleDeploymentRecord } from "../../fleet/record.ts";
import { storeCause } from "../../released/cause.ts";
import type { Timing } from "../timing.ts";

/** A relapse counts as a failure only after it has lasted this long: a short dip is not a crash loop. */
const relapseMinMs = 60_000;
/** Work that has run for this long is no longer being rolled out. */
const establishedMs = 60_000;

/**
 * The state of one Bundle or BundleDeployment, whichever commit it names: **ok** (`code` null) or **broken** for a reason. Only
 * this file changes it.
 *
 * - `okMs`: the time when the object last became ok. The settle time counts from here.
 * - `brokenMs`: the time when it broke. Deadlines count from here. A recovery of seconds does not reset this time; new work (a
 *   changed deploymentID), the end of an excused wait, and a new problem of resources that were only modified do.
 * - `unhealthyMs` adds up if it has **relapsed**: resources that were ready fail repeatedly, and serve in between for less
 *   than twice as long as they have been down (a crash loop).
 * - It is **reduced** if it ran well and now lacks Pods, while at least half still serve. That has no deadline, and its time does
 *   not count for a later outage.
 * - `errorMs`: the time when applying began to fail. The agent's retries hide the error briefly and do not reset this time;
 *   success, a wait for a dependency and new work do.
 */
export type Health = Readonly<Fields>;

interface Fields {
  code: ReasonCode | null;
  message: string;
  /** The time at which `code` last changed. */
  codeMs: number;
  /** Infinity while broken. */
  okMs: number;
  /** Like `okMs`, but ignores modified resources, which some scopes do not count (`modified: ignore`). */
  soundMs: number;
  /** Like `soundMs`, but also goes on while the object is reduced. */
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
  /** Whether a resource is missing, and whether a workload is unavailable. `code` shows only the first broken clause. */
  lack: Spell;
  outage: Spell;
  /** Only the first ok counts as progress, so that progress cannot repeat for ever. */
  hasBeenOk: boolean;
}

/** Whether something is so, and since when this process has seen that answer. */
export interface Spell {
  readonly isOn: boolean;
  readonly sinceMs: number;
}

const unseen: Spell = { isOn: false, sinceMs: Infinity };

/** A cache of the newest spells. One pass begins the same spell for thousands of BundleDeployments, and they share one object. */
const newest = { on: unseen, off: unseen };

function spellAfter(before: Spell, isOn: boolean, now: number): Spell {
  if (before.isOn === isOn && before !== unseen) return before;
  const kind = isOn ? "on" : "off";
  if (newest[kind].sinceMs !== now) newest[kind] = { isOn, sinceMs: now };
  return newest[kind];
}

/** Since when all resources exist and are ready, even if some of their fields differ; Infinity if not. */
export function runsSinceMs({ soundMs, lack }: Health): number {
  return lack.isOn ? Infinity : Math.max(soundMs, lack.sinceMs);
}

/** The stored times of a Bundle or BundleDeployment that was broken when an earlier process ended. */
export interface StoredHealth extends Readonly<Pick<Health, "brokenMs" | "codeMs" | "errorMs" | "permanentMs">> {
  /** 0 unless the BundleDeployment had relapsed. */
  readonly unhealthyMs: number;
  /** See `RolloutMemory.unanswered`; Infinity if the agent has answered. */
  readonly givenMs: number;
  /** True if the object's resources were only modified. */
  readonly wasSound?: boolean;
}

/** The values for work that has only just begun. */
const noPast = {
  codeMs: Infinity,
  okMs: Infinity,
  soundMs: Infinity,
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
  lack: unseen,
  outage: unseen,
};

export function newHealth(): Health {
  return { code: "ClusterMissing", message: "", isResourceError: false, hasBeenOk: false, ...noPast };
}

/** Lets the next ok count as progress again. */
export function awaitFirstOk(health: Fields): void {
  health.hasBeenOk = false;
}

/** Takes the present work as established, because an earlier process has seen it run. */
export function establish(health: Fields): void {
  health.isEstablished = true;
}

/** Continues the deadlines of an earlier process, for the problems that still show. */
export function resumeDeadlines(health: Fields, trouble: StoredHealth): void {
  health.unhealthyMs = trouble.unhealthyMs;
  health.hasRelapsed = trouble.unhealthyMs > 0;
  health.hasBeenOk ||= health.hasRelapsed;
  if (health.code === null || (trouble.wasSound === true && health.soundMs === Infinity)) return;
  health.brokenMs = Math.min(health.brokenMs, trouble.brokenMs);
  health.codeMs = Math.min(health.codeMs, trouble.codeMs);
  if (health.lack.isOn) health.lack = { isOn: true, sinceMs: health.codeMs };
  if (health.errorMs !== Infinity || reasonCodes[health.code].error === "kept")
    health.errorMs = Math.min(health.errorMs, trouble.errorMs);
  if (health.permanentMs !== Infinity) health.permanentMs = Math.min(health.permanentMs, trouble.permanentMs);
}

export interface Finding {
  readonly found: Broken | null;
  /** True if nothing is wrong, or only that live resources are modified. */
  readonly isSound: boolean;
  /** What the agent has to deploy has changed, so earlier problems do not count. */
  readonly isNewWork: boolean;
  readonly isPermanent: boolean;
  /** Absent for a Bundle. */
  readonly resources?: Pick<BundleDeploymentRecord, "resourceError" | "lacksResource" | "hasOutage" | "servesHalf">;
  /** The agent was away and has only just begun, so its deadline starts now. */
  readonly isBack: boolean;
}

/** Updates the health with the current finding. Afterwards `okMs` is finite if `code` is null, and otherwise `brokenMs` is. */
export function follow(health: Fields, finding: Finding, now: number): void {
  const { code = null, message = "" } = finding.found ?? {};
  if (finding.isBack) health.brokenMs = Infinity;
  if (finding.isNewWork) Object.assign(health, noPast);
  health.isEstablished ||= now - health.servingMs >= establishedMs;
  const isReduced = code === "NotReady" && finding.resources?.servesHalf === true && health.isEstablished;
  if (code === "NotReady" && !isReduced && health.servingMs !== Infinity) followRelapse(health, now);
  followCode(health, { code, isReduced }, now);
  if (code === null) health.hasBeenOk = true;
  else followBreak(health, finding, now);
  health.message = message;
  followResources(health, finding, now);
  health.okMs = code === null ? Math.min(health.okMs, now) : Infinity;
  health.soundMs = finding.isSound ? Math.min(health.soundMs, now) : Infinity;
  health.servingMs = finding.isSound || isReduced ? Math.min(health.servingMs, now) : Infinity;
  followError(health, finding, now);
}

/** Modified and reduced resources still serve, so their time does not count for the deadline of another problem. */
function followBreak(health: Fields, { isSound }: Finding, now: number): void {
  const betterMs = isSound ? health.okMs : health.isReduced ? health.soundMs : health.servingMs;
  const hasRecovered = now - betterMs >= limits.steadyMinMs;
  if (health.brokenMs === Infinity || hasRecovered) health.brokenMs = now;
  health.hasBeenOk ||= hasRecovered;
}

function followResources(health: Fields, { resources }: Finding, now: number): void {
  health.isResourceError = resources?.resourceError === true;
  health.lack = spellAfter(health.lack, resources?.lacksResource === true, now);
  health.outage = spellAfter(health.outage, resources?.hasOutage === true && !health.isReduced, now);
}

function followCode(health: Fields, next: Pick<Fields, "code" | "isReduced">, now: number): void {
  const isNewWork = health.codeMs === Infinity;
  if (!isNewWork && health.code === next.code && health.isReduced === next.isReduced) return;
  if (!isNewWork) endCode(health, now);
  health.code = next.code;
  health.isReduced = next.isReduced;
  health.codeMs = now;
}

/** Ends the period of the current code, before another code replaces it. */
function endCode(health: Fields, now: number): void {
  const { code, codeMs, hasBeenOk, isReduced } = health;
  if (code !== null && reasonCodes[code].deadline === "suspended") health.brokenMs = Infinity;
  if (code !== "NotReady" || !hasBeenOk || isReduced) return;
  health.unhealthyMs += now - codeMs;
  if (health.isResourceError) health.longestErrorMs = Math.max(health.longestErrorMs, now - codeMs);
}

function followRelapse(health: Fields, now: number): void {
  health.hasRelapsed = health.unhealthyMs > 0 && now - health.servingMs < Math.max(limits.steadyMinMs, relapseWithinMs(health));
  if (!health.hasRelapsed) Object.assign(health, { unhealthyMs: 0, longestErrorMs: 0 });
}

/** How long after its recovery a new outage still belongs to the same crash loop. */
export function relapseWithinMs({ unhealthyMs }: Health): number {
  return Math.min(2 * unhealthyMs, limits.steadyMaxMs);
}

/**
 * The time from which the health counts as stable. After relapses that amount to a failure the object must first stay ok for as
 * long, or each round of a crash loop would be reported as a recovery. `sinceMs` is `okMs`, or `runsSinceMs` if modified resources do
 * not count.
 */
export function steadySinceMs(health: Health, timing: Omit<Timing, "maxHoldMs">, sinceMs = health.okMs): number {
  const { unhealthyMs, longestErrorMs, hasRelapsed } = health;
  const { notReadyDeadlineMs, errorGraceMs } = timing;
  const hasFailed = unhealthyMs >= notReadyDeadlineMs || longestErrorMs >= Math.max(errorGraceMs, limits.errorGraceMinMs);
  return hasRelapsed && hasFailed ? sinceMs + Math.min(notReadyDeadlineMs, limits.steadyMaxMs) : sinceMs;
}

/** Until when the object is in a crash loop: Infinity during a round, and -Infinity if it has not relapsed. */
export function loopEndMs(health: Health): number {
  return health.hasRelapsed ? health.servingMs + relapseWithinMs(health) : -Infinity;
}

/** The time at which relapses add up to the deadline; Infinity without a relapse. A short dip is never enough. */
export function relapseDueMs({ codeMs, unhealthyMs, hasRelapsed }: Health, deadlineMs: number): number {
  return hasRelapsed ? codeMs + Math.max(relapseMinMs, deadlineMs - unhealthyMs) : Infinity;
}

/** Tracks since when an error lasts. Any other code ends the error, except the codes that the agent's retries pass through. */
function followError(health: Fields, { isPermanent }: Finding, now: number): void {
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
export function healthMessage({ code, message, errorMessage, brokenMs, isResourceError }: Health): string {
  if (errorMessage !== "") return errorMessage;
  const isProgress = code === "NotReady" && !isResourceError && message !== "" && Number.isFinite(brokenMs);
  return isProgress
    ? storeCause({ notReady: { since: new Date(brokenMs).toISOString().slice(11, 16) }, text: message })
    : message;
}
