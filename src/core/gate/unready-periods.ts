import { z } from "zod";
import type { Rule } from "../notification/rule.ts";
import { getSteadyMs, getUnreadyGraceMs } from "./gate-durations.ts";
import { type HealthyTime, addHealthyTime, checkGapMaxMs } from "./healthy-time.ts";
import type { GateObservation } from "./observation.ts";
import { describeGateProblem } from "./problem-text.ts";

/**
 * The last series of dips that `unreadyGrace` has let through. In a dip, resources are not ready and nothing else is wrong. Dips
 * with less than the steady time between them are one series: they share one grace, and the time between them does not count.
 * So a crash loop earns nothing, and uses up the grace.
 */
export const unreadySeriesSchema = z.object({
  /** The time that was counted before the series. */
  keptMs: z.number(),
  /** The total length of the series' dips that are over. */
  unreadyMs: z.number(),
  /** When the present dip began; 0 if there is none. */
  sinceMs: z.number(),
  /** The text of the status, from the second dip on. */
  description: z.string().optional(),
  /** A span in which agents have reported. If the watches had a break in this span, worse trouble may have been missed. */
  unconfirmed: z.object({ fromMs: z.number(), untilMs: z.number() }).optional(),
});
export type UnreadySeries = Readonly<z.infer<typeof unreadySeriesSchema>>;

interface GateTimer {
  readonly time: HealthyTime;
  readonly dips?: UnreadySeries | undefined;
}

interface UnreadyCheck {
  readonly rule: Rule;
  readonly observation: GateObservation;
}

export function isInUnreadyPeriod({ dips }: GateTimer): boolean {
  return dips !== undefined && dips.sinceMs > 0;
}

/** When the present dip has used up the grace; Infinity outside of a dip. The grace also runs while Signalman is down. */
export function getUnreadyGraceEndMs({ dips }: GateTimer, rule: Rule): number {
  return dips === undefined || dips.sinceMs === 0 ? Infinity : dips.sinceMs + getUnreadyGraceMs(rule) - dips.unreadyMs;
}

/** The counted time at which the series is over. */
export function getSeriesEndMs({ dips }: GateTimer, rule: Rule): number {
  return dips === undefined ? 0 : dips.keptMs + getSteadyMs(rule);
}

/** Clears `unconfirmed` once the watches have covered that span. null if they had a break, and so may have missed trouble. */
export function confirmUnreadySeries(dips: UnreadySeries, { watched }: GateObservation): UnreadySeries | null {
  const { unconfirmed, ...rest } = dips;
  if (unconfirmed === undefined) return dips;
  if (watched.fromMs > unconfirmed.fromMs) return null;
  return watched.untilMs >= unconfirmed.untilMs ? rest : dips;
}

/** Follows a dip that begins, lasts or ends. null if the dip gets no grace, so that the healthy time must start again. */
export function trackUnreadyPeriod(
  before: GateTimer,
  { rule, observation }: UnreadyCheck,
  now: number,
): Required<GateTimer> | null {
  const isUnready = observation.unreadySinceMs !== Infinity;
  const { time, dips } =
    before.dips !== undefined && isInUnreadyPeriod(before)
      ? { ...before, dips: before.dips }
      : beginUnreadyPeriod(before, { rule, observation }, now);
  if (now >= getUnreadyGraceEndMs({ time, dips }, rule) || (!isUnready && observation.healthySinceMs === Infinity)) return null;
  const fromMs = dips.unconfirmed?.fromMs ?? before.time.countedUntilMs;
  const hasReported = observation.reports !== before.time.reports;
  if (hasReported && now - before.time.countedUntilMs > checkGapMaxMs) return null;
  const confirmedSeries = confirmUnreadySeries(
    hasReported ? { ...dips, unconfirmed: { fromMs, untilMs: now } } : dips,
    observation,
  );
  if (confirmedSeries === null) return null;
  const stopped = addHealthyTime(time, { ...observation, healthySinceMs: Infinity }, now);
  if (isUnready) return { time: stopped, dips: confirmedSeries };
  return {
    time: { ...stopped, countedUntilMs: now },
    dips: { ...confirmedSeries, unreadyMs: confirmedSeries.unreadyMs + now - confirmedSeries.sinceMs, sinceMs: 0 },
  };
}

/** Begins a dip. The healthy time up to the dip is counted, unless it was too short to end the previous series of dips. */
function beginUnreadyPeriod(
  before: GateTimer,
  { rule, observation }: UnreadyCheck,
  now: number,
): { time: HealthyTime; dips: UnreadySeries } {
  const sinceMs = Math.min(now, Math.max(observation.unreadySinceMs, before.time.countedUntilMs));
  const time = addHealthyTime(
    before.time,
    { ...observation, healthySinceMs: 0, watched: { ...observation.watched, untilMs: sinceMs } },
    now,
  );
  const series = time.countedMs < getSeriesEndMs(before, rule) ? before.dips : undefined;
  const keptMs = Math.min(time.countedMs, series?.keptMs ?? Infinity);
  const description = series && (series.description ?? describeGateProblem("Timer stopped by flapping", observation));
  return {
    time: { ...time, countedMs: keptMs, provenMs: Math.min(time.provenMs, keptMs) },
    dips: { ...before.dips, keptMs, unreadyMs: series?.unreadyMs ?? 0, sinceMs, description },
  };
}
