import { z } from "zod";
import type { Rule } from "../notification/rule.ts";
import { steadyMsOf, unreadyGraceMsOf } from "./gate-times.ts";
import { type HealthyTime, addHealthyTime, unwatchedMs } from "./healthy-time.ts";
import type { Observation } from "./observation.ts";
import { troubleText } from "./trouble-text.ts";

/**
 * The last series of dips that `unreadyGrace` has let through. In a dip, resources are not ready and nothing else is wrong. Dips
 * with less than the steady time between them are one series: they share one grace, and the time between them does not count.
 * So a crash loop earns nothing, and uses up the grace.
 */
export const dipsSchema = z.object({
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
export type Dips = Readonly<z.infer<typeof dipsSchema>>;

interface Counted {
  readonly time: HealthyTime;
  readonly dips?: Dips | undefined;
}

interface DipCheck {
  readonly rule: Rule;
  readonly observation: Observation;
}

export function isInDip({ dips }: Counted): boolean {
  return dips !== undefined && dips.sinceMs > 0;
}

/** When the present dip has used up the grace; Infinity outside of a dip. The grace also runs while Signalman is down. */
export function graceEndMs({ dips }: Counted, rule: Rule): number {
  return dips === undefined || dips.sinceMs === 0 ? Infinity : dips.sinceMs + unreadyGraceMsOf(rule) - dips.unreadyMs;
}

/** The counted time at which the series is over. */
export function steadyAtMs({ dips }: Counted, rule: Rule): number {
  return dips === undefined ? 0 : dips.keptMs + steadyMsOf(rule);
}

/** Clears `unconfirmed` once the watches have covered that span. null if they had a break, and so may have missed trouble. */
export function confirmed(dips: Dips, { watched }: Observation): Dips | null {
  const { unconfirmed, ...rest } = dips;
  if (unconfirmed === undefined) return dips;
  if (watched.fromMs > unconfirmed.fromMs) return null;
  return watched.untilMs >= unconfirmed.untilMs ? rest : dips;
}

/** Follows a dip that begins, lasts or ends. null if the dip gets no grace, so that the healthy time must start again. */
export function followDip(before: Counted, { rule, observation }: DipCheck, now: number): Required<Counted> | null {
  const isUnready = observation.unreadySinceMs !== Infinity;
  const { time, dips } =
    before.dips !== undefined && isInDip(before) ? { ...before, dips: before.dips } : begin(before, { rule, observation }, now);
  if (now >= graceEndMs({ time, dips }, rule) || (!isUnready && observation.healthySinceMs === Infinity)) return null;
  const fromMs = dips.unconfirmed?.fromMs ?? before.time.countedUntilMs;
  const hasReported = observation.reports !== before.time.reports;
  if (hasReported && now - before.time.countedUntilMs > unwatchedMs) return null;
  const seen = confirmed(hasReported ? { ...dips, unconfirmed: { fromMs, untilMs: now } } : dips, observation);
  if (seen === null) return null;
  const stopped = addHealthyTime(time, { ...observation, healthySinceMs: Infinity }, now);
  if (isUnready) return { time: stopped, dips: seen };
  return {
    time: { ...stopped, countedUntilMs: now },
    dips: { ...seen, unreadyMs: seen.unreadyMs + now - seen.sinceMs, sinceMs: 0 },
  };
}

/** Begins a dip. The healthy time up to the dip is counted, unless it was too short to end the previous series of dips. */
function begin(before: Counted, { rule, observation }: DipCheck, now: number): { time: HealthyTime; dips: Dips } {
  const sinceMs = Math.min(now, Math.max(observation.unreadySinceMs, before.time.countedUntilMs));
  const time = addHealthyTime(
    before.time,
    { ...observation, healthySinceMs: 0, watched: { ...observation.watched, untilMs: sinceMs } },
    now,
  );
  const series = time.countedMs < steadyAtMs(before, rule) ? before.dips : undefined;
  const keptMs = Math.min(time.countedMs, series?.keptMs ?? Infinity);
  const description = series && (series.description ?? troubleText("Timer stopped by flapping", observation));
  return {
    time: { ...time, countedMs: keptMs, provenMs: Math.min(time.provenMs, keptMs) },
    dips: { ...before.dips, keptMs, unreadyMs: series?.unreadyMs ?? 0, sinceMs, description },
  };
}
