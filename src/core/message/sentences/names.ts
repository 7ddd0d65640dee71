import { isVersion } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { cut } from "../../text/cut.ts";
import { oneLine } from "../../text/one-line.ts";

/** `c1, c2, c3 and 2 more`: at most `shown` names, then the number of the others. `count` may exceed `names.length`. */
export function listNames(names: readonly string[], count: number, shown: number = limits.namesInDescriptionMax): string {
  const listed = names.slice(0, shown).map((name) => cut(oneLine(name), limits.nameInTextMax));
  const more = Math.max(count, names.length) - listed.length;
  if (listed.length === 0) return "";
  return more > 0 ? `${listed.join(", ")} and ${more} more` : listed.join(", ");
}

/** The first seven characters of a SHA, as git shows it; a chart's version is not cut. */
export function shortSha(sha: string): string {
  if (isVersion(sha)) return sha;
  return Array.from(oneLine(sha)).slice(0, 7).join("");
}

/** `3 more errors are not shown.` */
export function moreNotShown(count: number, what: string): string {
  return count === 1 ? `1 more ${what} is not shown.` : `${count} more ${what}s are not shown.`;
}

/** `12:03 UTC on 23 Nov`. */
export function dayMinute(ms: number): string {
  // "Mon, 23 Nov 2026 12:03:05 GMT"
  const time = new Date(ms).toUTCString();
  return `${time.slice(17, 22)} UTC on ${time.slice(5, 11)}`;
}
