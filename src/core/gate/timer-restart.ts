import { z } from "zod";
import type { GateObservation } from "./observation.ts";
import { describeGateProblem } from "./problem-text.ts";

/** Why the healthy time of a deployed commit has started again. */
export const timerRestartSchema = z.object({
  commit: z.string(),
  /** The text of the status. */
  description: z.string(),
  publicDescription: z.string().optional(),
  /** True if resources were not ready, and nothing else was wrong. */
  wasDip: z.boolean(),
  /** How often the time has started again. A crash loop counts once. */
  count: z.number(),
});
export type TimerRestart = Readonly<z.infer<typeof timerRestartSchema>>;

/** Counts one more restart. The caller (`restartTimer`) skips this for a further crash of the same crash loop. */
export function recordTimerRestart(before: TimerRestart | undefined, commit: string, observation: GateObservation): TimerRestart {
  const count = before?.commit === commit ? before.count + 1 : 1;
  return {
    commit,
    ...describeGateProblem("Timer restarted", observation),
    wasDip: observation.unreadySinceMs !== Infinity,
    count,
  };
}
