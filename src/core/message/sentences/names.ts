import { isVersionText } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { truncate } from "../../text/truncate.ts";
import { toOneLine } from "../../text/one-line.ts";

/** `c1, c2, c3 and 2 more`: at most `shown` names, then the number of the others. `count` may exceed `names.length`. */
export function formatNameList(names: readonly string[], count: number, shown: number = limits.namesInDescriptionMax): string {
  const listed = names.slice(0, shown).map((name) => truncate(toOneLine(name), limits.nameInTextMax));
  const more = Math.max(count, names.length) - listed.length;
  if (listed.length === 0) return "";
  return more > 0 ? `${listed.join(", ")} and ${more} more` : listed.join(", ");
}

/** The first seven characters of a SHA, as git shows it; a chart's version is not cut. */
export function shortenSha(sha: string): string {
  if (isVersionText(sha)) return sha;
  return Array.from(toOneLine(sha)).slice(0, 7).join("");
}

/** `3 more errors are not shown.` */
export function formatMoreNotShown(count: number, what: string): string {
  return count === 1 ? `1 more ${what} is not shown.` : `${count} more ${what}s are not shown.`;
}

/** `12:03 UTC on 23 Nov`. */
export function formatTimeAndDay(ms: number): string {
  // "Mon, 23 Nov 2026 12:03:05 GMT"
  const time = new Date(ms).toUTCString();
  return `${time.slice(17, 22)} UTC on ${time.slice(5, 11)}`;
}
