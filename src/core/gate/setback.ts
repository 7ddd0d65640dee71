import { z } from "zod";
import type { Observation } from "./observation.ts";
import { troubleText } from "./trouble-text.ts";

/** Why the healthy time of a deployed commit has started again. */
export const setbackSchema = z.object({
  commit: z.string(),
  /** The text of the status. */
  description: z.string(),
  /** True if resources were not ready, and nothing else was wrong. */
  wasDip: z.boolean(),
  /** How often the time has started again. A crash loop counts once. */
  count: z.number(),
});
export type Setback = Readonly<z.infer<typeof setbackSchema>>;

export function setbackAfter(before: Setback | undefined, commit: string, observation: Observation): Setback {
  const count = before?.commit === commit ? before.count + 1 : 1;
  return {
    commit,
    description: troubleText("Timer restarted", observation),
    wasDip: observation.unreadySinceMs !== Infinity,
    count,
  };
}
