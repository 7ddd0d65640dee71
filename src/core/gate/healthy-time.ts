import { z } from "zod";
import type { EvaluationSettings } from "../verdict/scope.ts";
import type { GateObservation } from "./observation.ts";

// A dead agent leaves its last healthy report in place, so healthy time is first only counted, and is proven by later check-ins.
// If 30 minutes are counted at 12:30, and one cluster last checked in at 12:20, then 20 minutes are proven.

/** How long one content has run healthy on one set of clusters. A commit that changes nothing does not restart this time. */
export const healthyTimeSchema = z.object({
  /** As in `GateObservation`. */
  content: z.string(),
  reports: z.string(),
  /** The healthy time that was watched, up to the time `countedUntilMs`. */
  countedMs: z.number(),
  countedUntilMs: z.number(),
  /** The part of `countedMs` after which every cluster has checked in. Only this opens a gate. */
  provenMs: z.number(),
  /** True while a cluster has missed its check-in. */
  isStopped: z.boolean(),
  /**
   * Set while an agent does not watch its resources (`GateObservation.unmonitored`). No time is added then, and the counted time
   * is kept.
   */
  isBlind: z.literal(true).optional(),
  /** After `isBlind` is cleared: the time by which the agents have reported what happened meanwhile. */
  seenFromMs: z.number().optional(),
});
export type HealthyTime = Readonly<z.infer<typeof healthyTimeSchema>>;

/**
 * Why the time restarts. "replaced": other content or clusters. "ill": the same content became unhealthy. "unfinished": Fleet has
 * work left.
 */
export type TimerRestartReason = "replaced" | "ill" | "unfinished";

const checkMinMs = 1_000;
const checkMaxMs = 120_000;
/** A longer time between two checks of a gate was not watched: the Notification was suspended, or the clock has jumped. */
export const checkGapMaxMs = 2 * checkMaxMs;
/**
 * An agent reports within this time after a pause has ended or a schedule's window has opened. If everything is healthy, the
 * agent writes nothing.
 */
const catchUpMs = 10_000;

/** The time between two checks of a gate whose timer runs. Each check is stored, so a restart loses no more than this time. */
export function getGateCheckIntervalMs(healthyForMs: number): number {
  return Math.min(Math.max(Math.floor(healthyForMs / 20), checkMinMs), checkMaxMs);
}

export function startHealthyTime({ content, reports }: GateObservation, now: number): HealthyTime {
  return { content, reports, countedMs: 0, countedUntilMs: now, provenMs: 0, isStopped: false };
}

/** Why the healthy time must start again; null if it goes on. */
export function findTimerRestartReason(
  time: HealthyTime,
  observation: GateObservation,
  { modified }: Pick<EvaluationSettings, "modified">,
): TimerRestartReason | null {
  if (observation.content !== time.content) return "replaced";
  // A new report from an agent may mean that resources failed and recovered since the last check. With `modified: ignore` it may
  // also be harmless drift. That is assumed only if the watches ran all the time, because they would have shown a failure.
  const mayBeDrift = modified === "ignore" && observation.watched.fromMs <= time.countedUntilMs;
  if (!observation.areResourcesReady || (observation.reports !== time.reports && !mayBeDrift)) return "ill";
  return observation.healthySinceMs === Infinity ? "unfinished" : null;
}

/** Adds the healthy time since the last check. Time counts only while the watches ran and the agents were online and watching. */
export function addHealthyTime(before: HealthyTime, observation: GateObservation, now: number): HealthyTime {
  const { watched, reports, healthySinceMs, checkedInMs } = observation;
  const time = applyMonitoringState(before, observation, now);
  const isStopped = observation.missedCheckinNames.length > 0;
  // After a missed check-in, the time that no check-in has proven is dropped, because the agent may have been down during it.
  if (isStopped || time.isStopped) return { ...time, reports, isStopped, countedMs: time.provenMs, countedUntilMs: now };
  // Nothing is added between two checks that both find an agent not watching. The first such check still counts the time until
  // then, or a short window of a schedule would count for nothing.
  const untilMs = before.isBlind && time.isBlind ? time.countedUntilMs : watched.untilMs;
  // `healthySinceMs` is Infinity while a bundle is unhealthy, which adds no time.
  const fromMs = Math.max(time.countedUntilMs, time.seenFromMs ?? 0, watched.fromMs, healthySinceMs);
  const addedMs = Math.max(0, untilMs - fromMs);
  const countedMs = time.countedMs + (addedMs > checkGapMaxMs ? 0 : addedMs);
  const countedUntilMs = Math.max(time.countedUntilMs, untilMs);
  const sinceOldestCheckinMs = Math.max(0, countedUntilMs - checkedInMs);
  const provenMs = Math.max(time.provenMs, countedMs - sinceOldestCheckinMs);
  return { ...time, reports, countedMs, countedUntilMs, provenMs };
}

function applyMonitoringState(time: HealthyTime, { unmonitored }: GateObservation, now: number): HealthyTime {
  if (unmonitored !== undefined) return { ...time, isBlind: true };
  const { isBlind, ...rest } = time;
  return isBlind ? { ...rest, seenFromMs: now + catchUpMs } : time;
}

/** True if a failure that is reported now may have begun at any time while an agent did not watch its resources. */
export function isCatchingUp({ isBlind, seenFromMs = 0 }: HealthyTime, now: number): boolean {
  return isBlind === true || now < seenFromMs;
}

/** When the counted time reaches `healthyForMs`, if nothing interrupts it. The result may be in the past. */
export function getSoakEndMs(
  { countedMs, countedUntilMs, seenFromMs = 0 }: HealthyTime,
  observation: GateObservation,
  healthyForMs: number,
): number {
  return Math.max(countedUntilMs, seenFromMs, observation.healthySinceMs) + healthyForMs - countedMs;
}
