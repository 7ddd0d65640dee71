import type { Merged, Row } from "./record.ts";
import type { Status } from "./team-host.ts";

/** The prefixes of a row's "State" cell. More text can follow, such as "(in one rollout with #6)". */
const openings = {
  deployed: "✅ Deployed",
  unchanged: "➖ No changes",
  replaced: "↪️ Superseded by ",
  reverted: "↩️ Reverted",
  rolledBack: "↩️ Rolled back",
  rewritten: "⚠️ No longer deployed: history was rewritten",
  unconfirmed: "⚠️ Not confirmed",
  heldUp: "⚠️ Blocked",
  failed: "❌ Failed",
  inProgress: "⏳",
} as const;

export type Word = keyof typeof openings | "other";

/** The statuses that show an author a success. */
export const green: readonly Word[] = ["deployed", "unchanged"];

export function wordOf({ words }: Row): Word {
  if (/^⚠️.*failing since/i.test(words)) return "heldUp";

  // Fleet has switched to a release that is not older, so the manual does not call this a rollback.
  if (words.startsWith("⚠️ No longer deployed: Fleet switched")) return "rolledBack";
  return (Object.keys(openings) as (keyof typeof openings)[]).find((it) => words.startsWith(openings[it])) ?? "other";
}

export function says(rows: readonly Row[], ...words: readonly Word[]): boolean {
  return rows.some((it) => words.includes(wordOf(it)));
}

export function isAfter(rows: readonly Row[]): boolean {
  return rows.some(({ words }) => words.startsWith("✅ Deployed, after "));
}

export function isChangedSince(rows: readonly Row[]): boolean {
  return rows.some(({ words }) => words.includes("; later changed by "));
}

/** The merges that a row names after "by" or "after", by number or commit. null if it names none. */
export function namedIn({ words }: Row, merged: readonly Merged[]): readonly Merged[] | null {
  const [, number, sha] =
    /^\S+ (?:.*; later changed by|Reverted by|Superseded by|Blocked by|Deployed, after) (?:[#!](\d+)|([\da-f]{7,}))/.exec(
      words,
    ) ?? [];
  if (number !== undefined) return merged.filter((it) => it.number === Number(number));
  return sha === undefined ? null : merged.filter((it) => it.commits.some((commit) => commit.startsWith(sha)));
}

export function shown(rows: readonly Row[]): string {
  return `its row says ${rows.map((it) => `"${it.words}"`).join(" and ")}`;
}

export function quoted(status: Status | undefined): string {
  return status === undefined ? "no status" : `${status.state} "${status.description}"`;
}
