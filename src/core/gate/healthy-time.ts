import { z } from "zod";
import type { JudgingSettings } from "../rollout/scope.ts";
import type { Sight } from "./sight.ts";

/** How long one content has run healthy on one set of clusters. It knows no commits, so one that changes nothing keeps it. */
export const healthyTimeSchema = z.object({
  /** As in `Sight`. */
  content: z.string(),
  reports: z.string(),
  /** The healthy time that was watched, up to the time `countedUntilMs`. */
  countedMs: z.number(),
  countedUntilMs: z.number(),
  /** The part of `countedMs` after which every cluster has checked in. Only this opens a gate. */
  provenMs: z.number(),
  /** True while a cluster has missed its check-in. */
  isStopped: z.boolean(),
});
export type HealthyTime = Readonly<z.infer<typeof healthyTimeSchema>>;

/** Why the time starts again. replaced: other content or clusters · ill: the same content broke · unfinished: Fleet has work. */
export type Restart = "replaced" | "ill" | "unfinished";

const lookMinMs = 1_000;
const lookMaxMs = 120_000;
/** A longer time between two looks was not watched: the Notification was suspended, or the clock has jumped. */
export const unwatchedMs = 2 * lookMaxMs;

/** The time between two looks of a gate that counts. Each is stored, so a restart loses no more than this. */
export function lookEveryMs(healthyForMs: number): number {
  return Math.min(Math.max(Math.floor(healthyForMs / 20), lookMinMs), lookMaxMs);
}

export function startTime({ content, reports }: Sight, now: number): HealthyTime {
  return { content, reports, countedMs: 0, countedUntilMs: now, provenMs: 0, isStopped: false };
}

/** null if the time goes on. */
export function whyRestart(time: HealthyTime, sight: Sight, { modified }: Pick<JudgingSettings, "modified">): Restart | null {
  if (sight.content !== time.content) return "replaced";
  // An agent also reports drift that is ignored. Only a process that was watching can tell that from an illness.
  const mayBeDrift = modified === "ignore" && sight.watched.fromMs <= time.countedUntilMs;
  if (!sight.areResourcesReady || (sight.reports !== time.reports && !mayBeDrift)) return "ill";
  return sight.healthySinceMs === Infinity ? "unfinished" : null;
}

/** Adds the time since the last look, as far as both the watches and the agents were there. */
export function addHealthyTime(time: HealthyTime, sight: Sight, now: number): HealthyTime {
  const { watched, reports, healthySinceMs, checkedInMs } = sight;
  const isStopped = sight.silentNames.length > 0;
  if (isStopped || time.isStopped) return { ...time, reports, isStopped, countedMs: time.provenMs, countedUntilMs: now };
  const addedMs = Math.max(0, watched.untilMs - Math.max(time.countedUntilMs, watched.fromMs, healthySinceMs));
  const countedMs = time.countedMs + (addedMs > unwatchedMs ? 0 : addedMs);
  const countedUntilMs = Math.max(time.countedUntilMs, watched.untilMs);
  const provenMs = Math.max(time.provenMs, countedMs - Math.max(0, countedUntilMs - checkedInMs));
  return { ...time, reports, countedMs, countedUntilMs, provenMs };
}

/** When `healthyForMs` will be counted, or was, if nothing interrupts. */
export function fullAtMs({ countedMs, countedUntilMs }: HealthyTime, sight: Sight, healthyForMs: number): number {
  return Math.max(countedUntilMs, sight.healthySinceMs) + healthyForMs - countedMs;
}
