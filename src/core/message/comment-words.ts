import { limits } from "../limits.ts";
import { cut } from "../template/cut.ts";
import { escapeMarkdown } from "../template/escape-markdown.ts";
import type { CommentRow } from "./comment-row.ts";
import { listNames } from "./names.ts";
import { sharing } from "./pull-request-view.ts";

/** `✅ Deployed`, in Markdown. */
export function stateLabel(row: CommentRow): string {
  const { deployedAs } = row;
  const shared = sharing(row.sharedWith);
  if (deployedAs === undefined) return stateWords(row) + shared;
  if (deployedAs.isPartial !== true) return `${stateWords(row)} (as ${deployedAs.name})${shared}`;
  return `${stateWords(row).replace("✅", "⚠️")} (only some commits, as ${deployedAs.name})${shared}`;
}

function stateWords(row: CommentRow): string {
  const headline = escapeMarkdown(row.headline ?? "");
  switch (row.state) {
    case "reverted":
      // Our own words. Escaping would keep "#2" from becoming a link.
      return `↩️ ${row.headline ?? "Reverted"}`;
    case "deployed":
      if (row.revertedInPartBy !== undefined && !isUnchanged(row))
        return `⚠️ ${headline || "Deployed"}, but ${row.revertedInPartBy} reverted a part of it`;
      return isUnchanged(row)
        ? `➖ ${headline.replace(/^Deployed/, "No changes") || "No changes"}`
        : `✅ ${headline || "Deployed"}`;
    case "inProgress":
      return `⏳ ${headline || "In progress"}`;
    case "failed":
      if (row.isDrift === true) return `⚠️ Deployed, then changed on ${countClusters(row.failed)}`;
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

/** A preview runs its pull request, also if the last push changed nothing. */
function isUnchanged({ changed, mayHaveChangedEarlier, previewOf }: CommentRow): boolean {
  return !changed && mayHaveChangedEarlier !== true && previewOf === undefined;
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
