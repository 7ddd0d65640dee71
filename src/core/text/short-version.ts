import { countCodePoints } from "./truncate.ts";

/** Shortens each commit SHA in a version to seven characters, as git does. */
export function shortenShaInVersion(version: string): string {
  return version.replaceAll(/(?<![0-9a-z])[0-9a-f]{20,}(?![0-9a-z])/gi, (sha) => sha.slice(0, 7));
}

/** Truncates a version after one of its parts: `0.4.1-rc.121…`. Truncating within a number would show a different number. */
export function truncateVersion(version: string, max: number): string {
  const short = shortenShaInVersion(version);
  if (countCodePoints(short) <= max) return short;
  const start = Array.from(short).slice(0, max).join("");
  return `${/^.*\w(?=[-_.+@ ])/.exec(start)?.[0] ?? start.slice(0, -1)}…`;
}
