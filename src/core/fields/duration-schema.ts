import type { z } from "zod";
import { durationPattern, formatDuration, parseDuration } from "./duration.ts";
import { found } from "./found.ts";
import { text } from "./schema-parts.ts";

/** The length of a duration such as `1h30m`. Every allowed duration fits. */
const durationTextMax = 20;

/** A duration string between two bounds (milliseconds, both included). */
export function durationText({ minMs, maxMs }: { minMs: number; maxMs: number }): z.ZodString {
  const [min, max] = [formatDuration(minMs), formatDuration(maxMs)];
  return text({
    max: durationTextMax,
    pattern: durationPattern,
    code: "InvalidDuration",
    allowed: 'a duration. Write whole numbers with units h, m, s or ms, the largest first: "15s", "1h30m"',
    complain: (value) => {
      const ms = parseDuration(value) ?? -1;
      if (ms >= minMs && ms <= maxMs) return null;
      return { code: "DurationOutOfRange", message: `${found(value)} is out of range; expected ${min} to ${max}.` };
    },
    cel: [
      {
        rule: `duration(self) >= duration('${min}') && duration(self) <= duration('${max}')`,
        message: `expected ${min} to ${max}`,
      },
    ],
  });
}
