import { limits } from "../limits.ts";
import { cut } from "../template/cut.ts";
import { escapeMarkdown } from "../template/escape-markdown.ts";
import type { CommentRow } from "./comment-row.ts";
import { listNames } from "./names.ts";
import { sharedWithText } from "./pull-request-view.ts";

/** `✅ Deployed`, in Markdown. */
export function stateLabel(row: CommentRow): string {
  const { deployedAs } = row;
  return `${stateWords(row)}${deployedAs === undefined ? "" : ` (as ${deployedAs})`}${sharedWithText(row.sharedWith)}`;
}

function stateWords(row: CommentRow): string {
  const headline = escapeMarkdown(row.headline ?? "");
  // Escaping would keep "#2" from becoming a link.
  const by = row.by === undefined ? "" : ` by ${row.by}`;
  const since = row.remarks?.changedSince === undefined ? "" : `; changed since by ${row.remarks.changedSince}`;
  switch (row.state) {
    case "reverted":
      return `↩️ Reverted${by}${row.isUnderWay === true ? ", which does not run everywhere yet" : ""}`;
    case "replaced":
      return `↪️ Replaced${by}`;
    case "unconfirmed":
      return "⚠️ Not confirmed";
    case "deployed":
      return (headline || "Deployed").replace(/^Deployed/, deployedWords(row)) + since;
    case "inProgress":
      return `⏳ ${headline || "In progress"}`;
    case "failed":
      if (row.isDrift === true) return `⚠️ Deployed, then changed on ${countClusters(row.failed)}`;
      if (by !== "") return `⚠️ Held up${by}`;
      return headline === "" ? "❌ Failed" : `⚠️ ${headline}`;
    case "rolledBack":
      return `↩️ Rolled back to ${commitText(row.rolledBackTo)}`;
    case "rewritten":
      if (row.isSwitched === true) return `⚠️ No longer deployed: Fleet switched to ${commitText(row.rolledBackTo)}`;
      return `⚠️ History was rewritten: now ${commitText(row.rolledBackTo)}`;
    case "removed":
      return headline === "" ? "🗑️ Removed" : `⚠️ ${headline}`;
  }
}

function deployedWords({ changed, previewOf, hasLaterChanges, by, remarks }: CommentRow): string {
  // A preview runs its pull request, also if the last push changed nothing.
  if (!changed && previewOf === undefined) return "➖ No changes";
  if (remarks?.isSuperseded === true) return `✅ ${by} took its place, and is deployed`;
  if (hasLaterChanges === true) return "✅ Deployed, with later changes";
  return by === undefined ? "✅ Deployed" : `✅ Deployed, after ${by}`;
}

/** The start of the headline of a row that waits. Stored rows have it too. */
export const waitingOpening = "Waiting: ";

/** What the row waits for, as plain text; undefined if it does not say. */
export function waitOf({ state, headline = "" }: CommentRow): string | undefined {
  return state === "inProgress" && headline.startsWith(waitingOpening) ? headline.slice(waitingOpening.length) : undefined;
}

/** `fleet-default/shop (production)`, as plain text. */
export function placeOf({ gitRepo, target }: CommentRow): string {
  return cut(target === "" ? gitRepo : `${gitRepo} (${target})`, 2 * limits.nameInCommentMax);
}

/** `2 clusters failed: c1, c7`, as plain text. */
export function failedWhat({ failed, failedNames, isDrift }: CommentRow): string {
  if (failed === 0) return "Fleet could not apply this commit";
  const names = listNames(failedNames, failed);
  const what = isDrift === true ? `Changed on ${countClusters(failed)}` : `${countClusters(failed)} failed`;
  return names === "" ? what : `${what}: ${names}`;
}

function countClusters(count: number): string {
  return count === 1 ? "1 cluster" : `${count} clusters`;
}

/** The full SHA, which GitHub shortens and links. Any other value is shown as plain text. */
export function commitText(sha: string): string {
  return /^[0-9a-f]{7,64}$/.test(sha) ? sha : nameText(sha);
}

export function nameText(text: string): string {
  return escapeMarkdown(cut(text, limits.nameInCommentMax));
}
