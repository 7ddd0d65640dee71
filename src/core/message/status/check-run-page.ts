import type { ClusterCounts } from "../../verdict/rollout.ts";
import { escapeMarkdown, formatFencedBlock } from "../../text/escape-markdown.ts";
import { formatMarkdownName } from "../comment/comment-names.ts";
import { formatErrorBlock } from "../errors/error-text.ts";
import type { Message } from "../message.ts";
import { formatMoreNotShown } from "../sentences/names.ts";
import { formatMessageSummary } from "../sentences/summary.ts";
import { formatWorkloadLink } from "../links/workload-link.ts";

/** GitHub accepts 65,535 characters in the page of a check run (github-facts §1.2). */
const checkRunPageMax = 65_000;

/**
 * The page of a check run, in Markdown: a summary line, a table of clusters by state, and each error with its cluster and bundle.
 * At most `checkRunPageMax` UTF-16 units; errors that do not fit are counted. The page has no times, so the same state
 * gives the same page and needs no new write.
 */
export function formatCheckRunPage(message: Message): string {
  const { clusters, failure } = message.rollout;
  const header = [
    escapeMarkdown(formatMessageSummary(message)),
    "",
    "| Clusters | | |",
    "|---|---|---|",
    formatStateRow("Ready", { count: clusters.ready, of: clusters.total, names: [] }),
    ...formatStateRows(clusters),
    "",
    ...(clusters.paused > 0 ? ["Some clusters are paused and are not updated.", ""] : []),
    ...formatWorkloadLink(message.rollout),
  ].join("\n");
  if (failure === null) return header.trimEnd();
  return `${header}\n### Errors\n\n${formatErrors(failure, checkRunPageMax - header.length - reservedForNote)}`.trimEnd();
}

/** Space for the heading and for the line that counts the omitted errors. */
const reservedForNote = 200;

function formatStateRows(counts: ClusterCounts): readonly string[] {
  const { total: of } = counts;
  const states = [
    ["Failed", counts.failed, counts.failedNames],
    ["Updating", counts.updating, counts.updatingNames],
    ["Offline", counts.offline, counts.offlineNames],
    ["Paused", counts.paused, counts.pausedNames],
  ] as const;
  return states.flatMap(([state, count, names]) => (count === 0 ? [] : [formatStateRow(state, { count, of, names })]));
}

function formatStateRow(state: string, { count, of, names }: { count: number; of: number; names: readonly string[] }): string {
  const shown = names.map(formatMarkdownName).join(", ");
  const more = names.length > 0 && count > names.length ? `, and ${count - names.length} more` : "";
  return `| ${state} | ${count}/${of} | ${shown}${more} |`;
}

function formatErrors({ message, clusters }: NonNullable<Message["rollout"]["failure"]>, budget: number): string {
  const formatBlock = (error: string) => formatFencedBlock(formatErrorBlock(error) || "Fleet did not report a reason.");
  const errors =
    clusters.length === 0
      ? [formatBlock(message)]
      : clusters.map(
          (it) => `**${formatMarkdownName(it.cluster)}**, bundle ${formatMarkdownName(it.bundle)}\n\n${formatBlock(it.message)}`,
        );
  const shown: string[] = [];
  let remaining = budget;
  for (const error of errors) {
    remaining -= error.length + 2;
    if (remaining < 0) break;
    shown.push(error);
  }
  const missing = errors.length - shown.length;
  return [...shown, ...(missing === 0 ? [] : [formatMoreNotShown(missing, "error")])].join("\n\n");
}
