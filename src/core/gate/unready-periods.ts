import { z } from "zod";
import type { Rule } from "../notification/rule.ts";
import { getSteadyMs, getUnreadyGraceMs } from "./gate-durations.ts";
import { type HealthyTime, addHealthyTime, checkGapMaxMs } from "./healthy-time.ts";
import type { GateObservation } from "./observation.ts";
import { describeGateProblem } from "./problem-text.ts";

/**
 * The last series of unready periods that `unreadyGrace` has tolerated. In an unready period, resources are not ready and nothing
 * else is wrong. Periods with less than the steady time (`getSteadyMs`, up to ten minutes) between them form one series: they
 * share one grace, and the time between them does not count. So a crash loop gains no healthy time, and uses up the grace.
 */
export const unreadySeriesSchema = z.object({
  /** The time that was counted before the series. */
  keptMs: z.number(),
  /** The total length of the series' finished periods. */
  unreadyMs: z.number(),
  /** When the current unready period began; 0 if there is none. */
  sinceMs: z.number(),
  /** The text of the status, from the second period on. */
  description: z.string().optional(),
  publicDescription: z.string().optional(),
  /**
   * An interval in which agents have reported. If the watches were interrupted in this interval, a worse problem may have been
   * missed.
   */
  unconfirmed: z.object({ fromMs: z.number(), untilMs: z.number() }).optional(),
});
export type UnreadySeries = Readonly<z.infer<typeof unreadySeriesSchema>>;

interface GateTimer {
  readonly time: HealthyTime;
  /** The last series of unready periods; "dips" is its stored name. */
  readonly dips?: UnreadySeries | undefined;
}

interface UnreadyCheck {
  readonly rule: Rule;
  readonly observation: GateObservation;
}

export function isInUnreadyPeriod({ dips }: GateTimer): boolean {
  return dips !== undefined && dips.sinceMs > 0;
}

/**
 * When the current unready period will have used up the grace; Infinity if there is none. The grace also runs while Signalman is
 * down.
 */
export function getUnreadyGraceEndMs({ dips }: GateTimer, rule: Rule): number {
  return dips === undefined || dips.sinceMs === 0 ? Infinity : dips.sinceMs + getUnreadyGraceMs(rule) - dips.unreadyMs;
}

/** The counted time at which the series is over. */
export function getSeriesEndMs({ dips }: GateTimer, rule: Rule): number {
  return dips === undefined ? 0 : dips.keptMs + getSteadyMs(rule);
}

/**
 * Clears `unconfirmed` once the watches have covered that interval. null if they were interrupted, and so may have missed a
 * problem.
 */
export function confirmUnreadySeries(series: UnreadySeries, { watched }: GateObservation): UnreadySeries | null {
  const { unconfirmed, ...rest } = series;
  if (unconfirmed === undefined) return series;
  if (watched.fromMs > unconfirmed.fromMs) return null;
  return watched.untilMs >= unconfirmed.untilMs ? rest : series;
}

/**
 * Tracks an unready period that begins, continues or ends. null if it gets no grace, so that the healthy time must start again.
 */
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
  const hasWorseProblem = !isUnready && observation.healthySinceMs === Infinity;
  if (now >= getUnreadyGraceEndMs({ time, dips }, rule) || hasWorseProblem) return null;
  const confirmedSeries = checkAgentReports(dips, { lastCheck: before.time, observation }, now);
  if (confirmedSeries === null) return null;
  // With `healthySinceMs: Infinity`, the check is recorded but no healthy time is added.
  const stopped = addHealthyTime(time, { ...observation, healthySinceMs: Infinity }, now);
  if (isUnready) return { time: stopped, dips: confirmedSeries };
  // The resources are ready again. The period's length is added to the series, and healthy time counts from now.
  return {
    time: { ...stopped, countedUntilMs: now },
    dips: { ...confirmedSeries, unreadyMs: confirmedSeries.unreadyMs + now - confirmedSeries.sinceMs, sinceMs: 0 },
  };
}

/**
 * Each report of an agent replaces its last one, so a worse problem may have come and gone unless the gate was watching. Records
 * new reports in `unconfirmed`, until the watches have covered their time. null if the gate was not watching.
 */
function checkAgentReports(
  series: UnreadySeries,
  { lastCheck, observation }: { readonly lastCheck: HealthyTime; readonly observation: GateObservation },
  now: number,
): UnreadySeries | null {
  const hasReported = observation.reports !== lastCheck.reports;
  if (!hasReported) return confirmUnreadySeries(series, observation);
  if (now - lastCheck.countedUntilMs > checkGapMaxMs) return null;
  const fromMs = series.unconfirmed?.fromMs ?? lastCheck.countedUntilMs;
  return confirmUnreadySeries({ ...series, unconfirmed: { fromMs, untilMs: now } }, observation);
}

/** The healthy time up to the unready period is counted, unless it was too short to end the previous series. */
function beginUnreadyPeriod(
  before: GateTimer,
  { rule, observation }: UnreadyCheck,
  now: number,
): { time: HealthyTime; dips: UnreadySeries } {
  const sinceMs = Math.min(now, Math.max(observation.unreadySinceMs, before.time.countedUntilMs));
  // The bundles were healthy until `sinceMs`, so the time is added as if the check had happened then.
  const time = addHealthyTime(
    before.time,
    { ...observation, healthySinceMs: 0, watched: { ...observation.watched, untilMs: sinceMs } },
    now,
  );
  // The series that this period continues; undefined if it begins a new one.
  const series = time.countedMs < getSeriesEndMs(before, rule) ? before.dips : undefined;
  const keptMs = Math.min(time.countedMs, series?.keptMs ?? Infinity);
  const { description, publicDescription } = describeSeries(series, observation);
  return {
    time: { ...time, countedMs: keptMs, provenMs: Math.min(time.provenMs, keptMs) },
    dips: { ...before.dips, keptMs, unreadyMs: series?.unreadyMs ?? 0, sinceMs, description, publicDescription },
  };
}

/** A series has a text from its second period on, and keeps it. */
function describeSeries(
  series: UnreadySeries | undefined,
  observation: GateObservation,
): Pick<UnreadySeries, "description" | "publicDescription"> {
  if (series === undefined) return {};
  return series.description === undefined ? describeGateProblem("Timer stopped by flapping", observation) : series;
}
