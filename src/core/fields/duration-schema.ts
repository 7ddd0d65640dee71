import { z } from "zod";
import { durationPattern, formatDuration, parseDuration } from "./duration.ts";
import { formatFoundValue } from "./format-value.ts";
import { createTextSchema } from "./shared-schemas.ts";

/** The length of a duration such as `1h30m`. Every allowed duration fits. */
const durationTextMax = 20;

/** CEL's `duration()` does not support days. So each day is read as one hour, and its other 82,800 seconds are added. */
const celDuration =
  "self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) : duration(self)";

/** True for a schema from `createDurationSchema`. */
export function isDurationSchema(schema: z.core.$ZodType | null): boolean {
  return schema !== null && z.globalRegistry.get(schema)?.["pattern"] === durationPattern;
}

/** A duration string between two bounds (milliseconds, both included). */
export function createDurationSchema({ minMs, maxMs }: { minMs: number; maxMs: number }): z.ZodString {
  const [min, max] = [formatDuration(minMs), formatDuration(maxMs)];
  return createTextSchema({
    max: durationTextMax,
    pattern: durationPattern,
    code: "InvalidDuration",
    allowed: 'a valid duration. Use integers with the units d, h, m, s or ms, largest unit first: "15s", "1h30m"',
    validate: (value) => {
      const ms = parseDuration(value) ?? -1;
      if (ms >= minMs && ms <= maxMs) return null;
      return { code: "DurationOutOfRange", message: `${formatFoundValue(value)} is out of range; expected ${min} to ${max}.` };
    },
    cel: [
      {
        rule: `[${celDuration}].all(it, it >= duration('${min}') && it <= duration('${max}'))`,
        message: `expected ${min} to ${max}`,
      },
    ],
  });
}
