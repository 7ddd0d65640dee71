import type { GateProblemText } from "./problem-text.ts";
import { z } from "zod";
import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import {
  confirmUnreadySeries,
  unreadySeriesSchema,
  isInUnreadyPeriod,
  getSeriesEndMs,
  trackUnreadyPeriod,
} from "./unready-periods.ts";
import { getHealthyForMs, getSteadyMs, getUnreadyGraceMs } from "./gate-durations.ts";
import {
  type TimerRestartReason,
  addHealthyTime,
  getSoakEndMs,
  healthyTimeSchema,
  isCatchingUp,
  getGateCheckIntervalMs,
  startHealthyTime,
  findTimerRestartReason,
} from "./healthy-time.ts";
import type { GateObservation } from "./observation.ts";
import { recordTimerRestart, timerRestartSchema } from "./timer-restart.ts";

// A gate is a commit status that succeeds once the commit has been healthy on every cluster for `healthyFor`. Each check advances
// its timer (healthy-time.ts). With `healthyFor: 30m`, a commit that is deployed at 12:00 passes once every cluster has checked
// in after 12:30. A Pod that fails at 12:10 restarts the timer, or only pauses it within `unreadyGrace` (unready-periods.ts).

/** The state of a gate. It is stored as it is, so its field names never change. */
export const gateSchema = z.object({
  time: healthyTimeSchema,
  /** The last series of unready periods ("dips") that was tolerated. */
  dips: unreadySeriesSchema.optional(),
  /** The last restart of the timer because the deployed commit became unhealthy. */
  setback: timerRestartSchema.optional(),
  /**
   * The commit that was evaluated as deployed since the healthy time started; "" if none. A new process need not wait for that
   * verdict.
   */
  deployedCommit: z.string(),
  /** When the healthy time will be complete, as announced in the pending status; 0 if the status names no time. */
  announcedMs: z.number(),
  /**
   * What became of the commits that passed. "running": their content still runs. "ill" (it became unhealthy) and "rolledBack"
   * revoke the success.
   */
  passed: z.record(z.string(), z.enum(["running", "replaced", "ill", "rolledBack"])),
  /** The number of messages about the current commit. */
  messages: z.number(),
});
export type Gate = Readonly<z.infer<typeof gateSchema>>;

/** The input for one check of a gate. */
export interface GateCheck {
  readonly rule: Rule;
  readonly rollout: Rollout;
  readonly observation: GateObservation;
}

/** The time in a pending status includes this margin, so that a short delay, such as a restart of Signalman, costs no write. */
export const announcedSlackMs = 300_000;

/** The gate's state after one check. This is the only function that lets a commit pass. */
export function updateGate(before: Gate | undefined, check: GateCheck, now: number): Gate {
  const { rule, rollout, observation } = check;
  const { commit } = rollout.key;
  const gate = advanceTimer(before ?? { ...newTimerState(observation, now), passed: {}, messages: 0 }, check, now);
  const { time } = gate;
  const isDeployed = countsAsDeployed(gate, check, now);
  const { [commit]: _, ...otherPassed } = gate.passed;
  // The state if the commit has neither passed nor a time to announce. The cases below add one or the other.
  const next = { ...gate, deployedCommit: isDeployed ? commit : "", passed: otherPassed, announcedMs: 0 };
  if (!isDeployed || time.isStopped) return next;
  const requiredMs = getRequiredMs(gate, rule);
  const mayMissDeployment = observation.missingSinceMs !== Infinity;
  const passes = time.provenMs >= requiredMs && !mayMissDeployment && !isInUnreadyPeriod(gate);
  // A commit that has passed keeps its success during a tolerated unready period, or while a BundleDeployment is briefly missing.
  const staysPassed = gate.passed[commit] === "running" && time.provenMs >= getHealthyForMs(rule);
  if (passes || staysPassed) return { ...next, setback: undefined, passed: { ...otherPassed, [commit]: "running" } };
  // No time is announced while an agent does not monitor its resources, or while the status explains an interruption.
  if (time.isBlind || describeTimerInterruption(gate, check) !== undefined) return next;
  // During a tolerated unready period, the announced time assumes that the resources recover now.
  const soakEndMs = getSoakEndMs(
    time,
    isInUnreadyPeriod(gate) ? { ...observation, healthySinceMs: now } : observation,
    requiredMs,
  );
  const isAnnouncementValid = gate.announcedMs <= soakEndMs && soakEndMs <= gate.announcedMs + announcedSlackMs;
  return { ...next, announcedMs: isAnnouncementValid ? gate.announcedMs : soakEndMs };
}

/**
 * True if the rollout's commit is deployed and still runs. A commit that the gate has seen deployed stays so while its rollout is
 * "deploying" again, as in an unready period or after a restart of Signalman. It also stays so if a further Job for it fails.
 */
function countsAsDeployed(gate: Gate, { rollout, observation }: GateCheck, now: number): boolean {
  const { commit } = rollout.key;
  const isInconclusive = rollout.phase === "deploying" || rollout.failure?.kind === "job";
  const wasDeployed = isInconclusive && gate.deployedCommit === commit && now < getMissingClusterDeadlineMs(observation);
  const runs = observation.healthySinceMs !== Infinity || isInUnreadyPeriod(gate);
  return commit !== "" && (rollout.phase === "ready" || wasDeployed) && runs;
}

/**
 * The status text that explains why the healthy time restarted or stopped. The text is kept during a crash loop's healthy phases.
 */
export function describeTimerInterruption(gate: Gate, { rule, rollout }: GateCheck): GateProblemText | undefined {
  const { setback, dips, time } = gate;
  if (setback?.commit === rollout.key.commit && isRecovering(gate, rule)) return setback;
  if (dips?.description === undefined || time.countedMs >= getSeriesEndMs(gate, rule)) return undefined;
  return { description: dips.description, publicDescription: dips.publicDescription };
}

function newTimerState(
  observation: GateObservation,
  now: number,
): Pick<Gate, "time" | "dips" | "deployedCommit" | "announcedMs"> {
  return { time: startHealthyTime(observation, now), dips: undefined, deployedCommit: "", announcedMs: 0 };
}

/** Advances, pauses or restarts the healthy time. */
function advanceTimer(gate: Gate, check: GateCheck, now: number): Gate {
  const { rule, observation } = check;
  const restart = findTimerRestartReason(gate.time, observation, rule);
  if (restart === "replaced") return restartTimer(gate, { ...check, restart }, now);
  // The grace needs counted time to protect. It does not apply soon after a restart, or if the period's start was not watched.
  const hasGrace =
    getUnreadyGraceMs(rule) > 0 && gate.time.countedMs > 0 && !isRecovering(gate, rule) && !isCatchingUp(gate.time, now);
  const isUnready = observation.unreadySinceMs !== Infinity;
  if (isInUnreadyPeriod(gate) || (hasGrace && isUnready)) {
    const tolerated = trackUnreadyPeriod(gate, check, now);
    return tolerated === null ? restartTimer(gate, { ...check, restart: "ill" }, now) : { ...gate, ...tolerated };
  }
  // `dips` is undefined if there is no series, and null if the watches were interrupted before they covered its `unconfirmed`.
  const dips = gate.dips && confirmUnreadySeries(gate.dips, observation);
  if (restart !== null || dips === null) return restartTimer(gate, { ...check, restart: restart ?? "ill" }, now);
  return { ...gate, dips, time: addHealthyTime(gate.time, observation, now) };
}

function restartTimer(
  gate: Gate,
  { rule, rollout, observation, restart }: GateCheck & { restart: TimerRestartReason },
  now: number,
): Gate {
  const { commit } = rollout.key;
  const isSameIncident = gate.setback?.commit === commit && isRecovering(gate, rule);
  // The status reports a restart only if the deployed commit became unhealthy, and only once for a crash loop.
  const isNewRestart = restart === "ill" && commit !== "" && gate.deployedCommit === commit && !isSameIncident;
  const previousRestart = restart === "replaced" ? undefined : gate.setback;
  const { time, ...start } = newTimerState(observation, now);
  const setback = isNewRestart ? recordTimerRestart(previousRestart, commit, observation) : previousRestart;
  return { ...gate, ...start, time: addHealthyTime(time, observation, now), setback, passed: updatePassedCommits(gate, restart) };
}

/** True from a timer restart until the steady time has been counted. An unready period in between gets no grace. */
function isRecovering({ setback, time }: Gate, rule: Rule): boolean {
  return setback !== undefined && time.countedMs < getSteadyMs(rule);
}

/**
 * The counted time that a commit needs to pass. An unready period near the end may be the start of a crash loop, so it extends
 * the time.
 */
function getRequiredMs(gate: Gate, rule: Rule): number {
  return Math.max(getHealthyForMs(rule), getSeriesEndMs(gate, rule));
}

/** When a missing BundleDeployment revokes a success. A short gap, as when a cluster joins another target, does not. */
export function getMissingClusterDeadlineMs({ missingSinceMs }: GateObservation): number {
  return missingSinceMs + limits.steadyMinMs;
}

function updatePassedCommits({ passed }: Gate, restart: TimerRestartReason): Gate["passed"] {
  if (restart === "unfinished") return passed;
  return Object.fromEntries(Object.entries(passed).map(([commit, it]) => [commit, it === "running" ? restart : it]));
}

/** The gate must be checked again once the watches have delivered all changes up to this time; Infinity for no such time. */
export function getNextGateCheckMs(gate: Gate, { rule, observation }: GateCheck): number {
  const { time, dips } = gate;
  // When `confirmUnreadySeries` can clear `unconfirmed`.
  const confirmedMs = dips?.unconfirmed?.untilMs ?? Infinity;
  if (time.isStopped) return confirmedMs;
  if (time.isBlind) return Math.min(confirmedMs, observation.checkinDeadlineMs);
  const requiredMs = getRequiredMs(gate, rule);
  const isHealthy = observation.healthySinceMs !== Infinity;
  // A gate with a grace is still checked after it has passed, because an unready period gets the grace only if the time before it
  // was watched.
  const keepsChecking = isHealthy ? time.provenMs < requiredMs || getUnreadyGraceMs(rule) > 0 : isInUnreadyPeriod(gate);
  if (!keepsChecking) return observation.checkinDeadlineMs;
  const isSoaking = time.countedMs < requiredMs;
  // After the soak time, Infinity selects the longest interval.
  const intervalMs = getGateCheckIntervalMs(isSoaking ? getHealthyForMs(rule) : Infinity);
  // Checks fall on multiples of the interval, so gates with the same `healthyFor` are checked together and share their writes.
  const regularMs = (Math.floor(time.countedUntilMs / intervalMs) + 1) * intervalMs;
  const soakEndMs = isSoaking ? getSoakEndMs(time, observation, requiredMs) : Infinity;
  return Math.min(regularMs, soakEndMs, confirmedMs, observation.checkinDeadlineMs);
}

const checkinPollMaxMs = 15_000;

/**
 * How often a gate must read check-ins, if one was missed or it waits only for them; Infinity for any other gate. It must poll,
 * because a punctual check-in does not cause its GitRepos to be evaluated again (routine-checkin.ts).
 */
export function getCheckinPollMs(gate: Gate, rule: Rule): number {
  const { time } = gate;
  const requiredMs = getRequiredMs(gate, rule);
  const waitsOnlyForCheckins = time.provenMs < requiredMs && time.countedMs >= requiredMs;
  if (time.isStopped) return checkinPollMaxMs;
  return waitsOnlyForCheckins ? Math.min(getGateCheckIntervalMs(getHealthyForMs(rule)), checkinPollMaxMs) : Infinity;
}

/** A key of the gate's state. The key changes only if the state has changed enough to justify a write of the Delivery. */
export function computeGateSaveKey(gate: Gate, rule: Rule): string {
  const { time, dips, setback, deployedCommit, announcedMs, passed, messages } = gate;
  const isCounting =
    time.countedMs > 0 && time.countedMs < getRequiredMs(gate, rule) && !time.isStopped && !isInUnreadyPeriod(gate);
  const checkNumber = isCounting ? Math.floor(time.countedUntilMs / getGateCheckIntervalMs(getHealthyForMs(rule))) : 0;
  const reports = time.countedMs > 0 && time.reports;
  return JSON.stringify([
    dips,
    setback,
    deployedCommit,
    announcedMs,
    passed,
    messages,
    reports,
    time.isStopped,
    time.isBlind,
    checkNumber,
  ]);
}
