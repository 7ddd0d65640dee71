import type { FleetRecord } from "./record.ts";

/**
 * True if two projections of one object are equal. Most updates of Fleet's objects (resource lists, summaries, timestamps) change
 * no field of the record, and need no new verdict.
 */
export function isSameRecord(one: FleetRecord, other: FleetRecord): boolean {
  return isSameValue(one, other);
}

/** Compares the values in records: strings, numbers, booleans, null, and flat objects of those (conditions, labels). */
export function isSameValue(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  const fields = one as Record<string, unknown>;
  const others = other as Record<string, unknown>;
  let count = 0;
  for (const name in fields) {
    if (!isSameValue(fields[name], others[name])) return false;
    count += 1;
  }
  return count === Object.keys(others).length;
}
