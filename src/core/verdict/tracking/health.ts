import { limits } from "../../limits.ts";
import type { Broken } from "../ready-rule/clause.ts";
import { type ReasonCode, reasonCodes } from "../reasons/reason-codes.ts";
import type { BundleDeploymentRecord } from "../../fleet/record.ts";
import { storeCause } from "../../released/cause.ts";

/** A relapse counts as a failure only after it has lasted this long: a short dip is not a crash loop. */
const relapseMinMs = 60_000;

/**
 * The state of one Bundle or BundleDeployment, whichever commit it names: **ok** (`code` null) or **broken** for a reason. Only
 * this file changes it.
 *
 * - `okMs`: the time when the object last became ok. The settle time counts from here.
 * - `brokenMs`: the time when it broke. Deadlines count from here. A recovery of seconds does not reset this time; new work (a
 *   changed deploymentID), the end of an excused wait, and a new problem of resources that were only modified do.
 * - `unhealthyMs` adds up if it has **relapsed**: resources that were ready fail repeatedly, for longer than they are healthy in
 *   between (a crash loop).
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
  /** Infinity before it was broken. */
  brokenMs: number;
  /** The total time that resources were not ready, up to the last recovery. Reset once they were healthy for as long. */
  unhealthyMs: number;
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
  brokenMs: Infinity,
  unhealthyMs: 0,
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
  readonly resources?: Pick<BundleDeploymentRecord, "resourceError" | "lacksResource" | "hasOutage">;
  /** The agent was away and has only just begun, so its deadline starts now. */
  readonly isBack: boolean;
}

/** Updates the health with the current finding. Afterwards `okMs` is finite if `code` is null, and otherwise `brokenMs` is. */
export function follow(health: Fields, finding: Finding, now: number): void {
  const { code = null, message = "" } = finding.found ?? {};
  if (finding.isBack) health.brokenMs = Infinity;
  if (finding.isNewWork) Object.assign(health, noPast);
  else if (health.code !== code) endCode(health, now);
  if (code === null) health.hasBeenOk = true;
  else {
    // Modified resources still run, so their time does not count for the deadline of another problem.
    const hasRecovered = now - (finding.isSound ? health.okMs : health.soundMs) >= limits.steadyMinMs;
    if (health.brokenMs === Infinity || hasRecovered) health.brokenMs = now;
    health.hasBeenOk ||= hasRecovered;
    if (code === "NotReady" && health.soundMs !== Infinity) followRelapse(health, now);
  }
  if (health.code !== code || health.codeMs === Infinity) health.codeMs = now;
  health.code = code;
  health.message = message;
  followResources(health, finding, now);
  health.okMs = code === null ? Math.min(health.okMs, now) : Infinity;
  health.soundMs = finding.isSound ? Math.min(health.soundMs, now) : Infinity;
  followError(health, finding, now);
}

function followResources(health: Fields, { resources }: Finding, now: number): void {
  health.isResourceError = resources?.resourceError === true;
  health.lack = spellAfter(health.lack, resources?.lacksResource === true, now);
  health.outage = spellAfter(health.outage, resources?.hasOutage === true, now);
}

/** Ends the period of the current code, before another code replaces it. */
function endCode(health: Fields, now: number): void {
  const { code, codeMs, hasBeenOk } = health;
  if (code !== null && reasonCodes[code].deadline === "suspended") health.brokenMs = Infinity;
  if (code === "NotReady" && hasBeenOk) health.unhealthyMs += now - codeMs;
}

function followRelapse(health: Fields, now: number): void {
  const { unhealthyMs, soundMs } = health;
  const steadyMs = Math.max(limits.steadyMinMs, Math.min(unhealthyMs, limits.steadyMaxMs));
  health.hasRelapsed = unhealthyMs > 0 && now - soundMs < steadyMs;
  if (!health.hasRelapsed) health.unhealthyMs = 0;
}

/**
 * The time from which the health counts as stable. After relapses that reached the deadline the object must first stay ok for as
 * long, or each round of a crash loop would be reported as a recovery. `sinceMs` is `okMs`, or `runsSinceMs` if modified resources do
 * not count.
 */
export function steadySinceMs(health: Health, deadlineMs: number, sinceMs = health.okMs): number {
  const { unhealthyMs, hasRelapsed } = health;
  return hasRelapsed && unhealthyMs >= deadlineMs ? sinceMs + Math.min(deadlineMs, limits.steadyMaxMs) : sinceMs;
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
