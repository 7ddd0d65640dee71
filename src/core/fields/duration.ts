/** Days, hours, minutes, seconds, milliseconds, each at most once and in this order. `parseDuration` also rejects "". */
export const durationPattern = "^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$";

const durationRegExp = new RegExp(durationPattern);
const unitsMs = [86_400_000, 3_600_000, 60_000, 1_000, 1];

/** `1h30m` → 5,400,000 ms; null for an invalid duration. A day has 24 hours. */
export function parseDuration(text: string): number | null {
  const parts = text === "" ? null : durationRegExp.exec(text);
  if (parts === null) return null;
  return unitsMs.reduce((sum, unitMs, index) => sum + Number.parseInt(parts[index + 1] ?? "0", 10) * unitMs, 0);
}

/** Formats `ms` in hours and smaller units, without the units that are zero: 90,000 → `1m30s`; 0 → `0s`. */
export function formatDuration(ms: number): string {
  const parts: readonly (readonly [number, string])[] = [
    [Math.floor(ms / 3_600_000), "h"],
    [Math.floor(ms / 60_000) % 60, "m"],
    [Math.floor(ms / 1_000) % 60, "s"],
    [ms % 1_000, "ms"],
  ];
  const text = parts.map(([count, unit]) => (count === 0 ? "" : `${count}${unit}`)).join("");
  return text === "" ? "0s" : text;
}
