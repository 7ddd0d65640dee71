import type { ClusterCounts } from "../../verdict/rollout.ts";
import { escapeMarkdown, fencedBlock } from "../../text/escape-markdown.ts";
import { nameText } from "../comment/comment-words.ts";
import { errorBlock } from "../errors/error-text.ts";
import type { Message } from "../message.ts";
import { moreNotShown } from "../sentences/names.ts";
import { summary } from "../sentences/summary.ts";
import { workloadLink } from "../links/workload-link.ts";

/** GitHub takes 65,535 characters in the page of a check run (github-facts §1.2). */
const checkRunPageMax = 65_000;

/**
 * The page of a check run, in Markdown: a summary line, a table of clusters by state, and each error with its cluster and bundle.
 * At most `checkRunPageMax` UTF-16 units; errors that do not fit are counted. The page has no times, so the same state
 * gives the same page and needs no new write.
 */
export function checkRunPage(message: Message): string {
  const { clusters, failure } = message.rollout;
  const opening = [
    escapeMarkdown(summary(message)),
    "",
    "| Clusters | | |",
    "|---|---|---|",
    row("Ready", { count: clusters.ready, of: clusters.total, names: [] }),
    ...rowsOf(clusters),
    "",
    ...(clusters.paused > 0 ? ["Some clusters are paused and are not updated.", ""] : []),
    ...workloadLink(message.rollout),
  ].join("\n");
  if (failure === null) return opening.trimEnd();
  return `${opening}\n### Errors\n\n${errorsOf(failure, checkRunPageMax - opening.length - reservedForNote)}`.trimEnd();
}

/** Space for the heading and for the line that counts the omitted errors. */
const reservedForNote = 200;

function rowsOf(counts: ClusterCounts): readonly string[] {
  const { total: of } = counts;
  const states = [
    ["Failed", counts.failed, counts.failedNames],
    ["Updating", counts.updating, counts.updatingNames],
    ["Offline", counts.offline, counts.offlineNames],
    ["Paused", counts.paused, counts.pausedNames],
  ] as const;
  return states.flatMap(([state, count, names]) => (count === 0 ? [] : [row(state, { count, of, names })]));
}

function row(state: string, { count, of, names }: { count: number; of: number; names: readonly string[] }): string {
  const shown = names.map(nameText).join(", ");
  const more = names.length > 0 && count > names.length ? `, and ${count - names.length} more` : "";
  return `| ${state} | ${count}/${of} | ${shown}${more} |`;
}

function errorsOf({ message, clusters }: NonNullable<Message["rollout"]["failure"]>, budget: number): string {
  const errors =
    clusters.length === 0
      ? [fencedBlock(errorBlock(message) || "Fleet did not report a reason.")]
      : clusters.map((it) => {
          const block = fencedBlock(errorBlock(it.message) || "Fleet did not report a reason.");
          return `**${nameText(it.cluster)}**, bundle ${nameText(it.bundle)}\n\n${block}`;
        });
  const shown: string[] = [];
  let left = budget;
  for (const error of errors) {
    left -= error.length + 2;
    if (left < 0) break;
    shown.push(error);
  }
  const missing = errors.length - shown.length;
  return [...shown, ...(missing === 0 ? [] : [moreNotShown(missing, "error")])].join("\n\n");
}
