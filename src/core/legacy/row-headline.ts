import type { CommentRow, RowDetail } from "../message/comment/comment-row.ts";

// Releases up to 0.3.0 stored a row's detail as a `headline`, with these texts. They must never change.

const months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const preexistingPrefixes = {
  open: "Failing",
  none: "No changes; failing",
  heldBack: "Held back; failing",
  deployed: "Change deployed; other parts failing",
} as const;

/** The headline of a stored row. An older release reads it after a downgrade. */
export function formatLegacyHeadline({ detail, offline }: Pick<CommentRow, "detail" | "offline">): string | undefined {
  if (detail?.kind === "offline") return `Deployed; offline: ${formatNames(detail.names, offline)}`;
  if (detail?.kind === "waiting")
    return `Waiting: ${[detail.opening, formatNames(detail.names, detail.count), detail.reason].filter(Boolean).join(": ")}`;
  if (detail?.kind !== "standing") return undefined;
  const time = new Date(detail.sinceMs ?? 0).toUTCString();
  // "Tue, 05 Jan 2027 14:44:08 GMT" becomes "since 14:44 UTC on 05 Jan".
  const since = `since ${time.slice(17, 22)} UTC on ${time.slice(5, 11)}`;
  return `${preexistingPrefixes[detail.change]} ${since}${detail.beganLater === true ? "" : ", before this commit"}`;
}

function formatNames(names: readonly string[], count: number): string {
  const first = names.slice(0, 3);
  return first.join(", ") + (first.length > 0 && count > first.length ? ` and ${count - first.length} more` : "");
}

/** Parses a stored headline into a detail; undefined if the headline only repeats the row's state. */
export function parseLegacyHeadline(headline: string, { updatedMs }: Pick<CommentRow, "updatedMs">): RowDetail | undefined {
  const offline = /^Deployed; offline: (.*?)(?: and \d+ more)?$/s.exec(headline)?.[1];
  if (offline !== undefined) return { kind: "offline", names: offline.split(", ") };
  const wait = /^Waiting: (.*)/s.exec(headline)?.[1];
  return wait === undefined ? parsePreexistingFailure(headline, updatedMs) : parseWait(wait);
}

/** Only the counts of clusters are followed by names. Any sentence may be followed by a cause. */
function parseWait(sentence: string): RowDetail {
  const counted =
    /^(\d+\/\d+ clusters ready, [^:]*(?:updating|paused|failing|offline)): ([-\w.]+(?:, [-\w.]+)*)(?: and (\d+) more)?(?:: (.*))?$/s;
  const [, counts, list = "", more = 0, cause = ""] = counted.exec(sentence) ?? [];
  // More than three clusters that are updating have no names, so a name after them is that of the bundle.
  if (counts !== undefined && !/(?:[4-9]|\d\d) updating$/.test(counts)) {
    const names = list.split(", ");
    return { kind: "waiting", opening: counts, names, count: names.length + Number(more), reason: cause };
  }
  const [, opening = sentence, reason = ""] = /^((?:Paused: )?[^:]*)(?:: (.*))?$/s.exec(sentence) ?? [];
  return { kind: "waiting", opening, names: [], count: 0, reason };
}

function parsePreexistingFailure(headline: string, updatedMs: number): RowDetail | undefined {
  const [, prefix, hour, minute, day, month = "", before] =
    /^(.*) since (\d\d):(\d\d) UTC on (\d\d) (\w+)(, before this commit)?$/.exec(headline) ?? [];
  const change = (["open", "none", "heldBack", "deployed"] as const).find((it) => preexistingPrefixes[it] === prefix);
  if (change === undefined) return undefined;
  // The headline has no year, and the failure began before the row was made.
  const inYear = (year: number) => Date.UTC(year, months.indexOf(month), Number(day), Number(hour), Number(minute));
  const year = new Date(updatedMs).getUTCFullYear();
  const sinceMs = inYear(year) <= updatedMs ? inYear(year) : inYear(year - 1);
  return { kind: "standing", change, sinceMs, ...(before === undefined && { beganLater: true }) };
}
