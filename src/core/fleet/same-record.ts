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
  const names = Object.keys(one);
  const otherNames = Object.keys(other);
  if (names.length !== otherNames.length) return false;
  const values = Object.values(one);
  const otherValues = Object.values(other);
  // The fields nearly always have the same order, and reading them by index takes half the time of reading them by name.
  return names.every((name, index) => {
    const otherName = otherNames[index] ?? name;
    if (name === otherName) return isSameValue(values[index], otherValues[index]);
    return isSameValue(values[index], Reflect.get(other, name)) && isSameValue(Reflect.get(one, otherName), otherValues[index]);
  });
}
