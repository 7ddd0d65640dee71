import { limits } from "../../limits.ts";
import type { PullRequestCommentConfig } from "../../notification/rule.ts";
import { gitHubMarkdown } from "../../template/escaping.ts";
import type { CommentData } from "../../event-schema/comment-data.ts";
import { renderField } from "../../template/render-field.ts";
import { type Comment, formatCommentBody, sortRowsByTarget } from "./comment.ts";
import type { CommentRow } from "./comment-row.ts";
import { toIsoTime, toEventChanges } from "../event-document.ts";
import { formatFullRowLabel } from "./row-verdict.ts";

const truncationNote = "\n\n(cut)";

/**
 * Renders a pull request's comment: the marker in the first line, then the configured template or the default table. Inserted
 * values are escaped for Markdown. Output beyond `limits.commentBodyMax` UTF-16 units is cut by whole lines.
 * @throws TemplateError if the template is invalid or does not render.
 */
export function renderComment(
  config: PullRequestCommentConfig,
  { marker, installation = "", rows, targets, pullRequest }: Comment & { readonly pullRequest: CommentData["pullRequest"] },
): string {
  if (config.body === "") return formatCommentBody({ marker, installation, rows, targets });
  const { number, title } = pullRequest;
  const context: CommentData = {
    installation,
    pullRequest: { number, title },
    rows: sortRowsByTarget(rows, targets).map(toRowData),
  };
  const text = renderField(config, { source: config.body, contentType: gitHubMarkdown, context });
  return `${marker}\n${truncateLines(text, limits.commentBodyMax - marker.length - 1)}`;
}

function toRowData(row: CommentRow): CommentData["rows"][number] {
  const { gitRepo, target, state, commit, rolledBackTo, ready, total, offline, failed, failureMessage, changed } = row;
  return {
    gitRepo,
    target,
    state,
    label: formatFullRowLabel(row),
    commit,
    rolledBackTo,
    ready,
    total,
    offline,
    failed,
    failedNames: [...row.failedNames],
    failureMessage,
    changed,
    changes: row.changes === undefined ? null : toEventChanges(row.changes),
    updatedTime: toIsoTime(row.updatedMs),
  };
}

/** Cuts only between lines: a cut inside a line could break its markup or escaping. */
function truncateLines(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = text.lastIndexOf("\n", max - truncationNote.length);
  return `${text.slice(0, Math.max(0, end))}${truncationNote}`;
}
