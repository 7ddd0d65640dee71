import { limits } from "../../limits.ts";
import type { PullRequestCommentConfig } from "../../notification/rule.ts";
import { gitHubMarkdown } from "../../template/escaping.ts";
import type { CommentData } from "../../event-schema/event-data.ts";
import { renderField } from "../../template/render-field.ts";
import { type Comment, commentBody, inOrder } from "./comment.ts";
import type { CommentRow } from "./comment-row.ts";
import { isoTime, sentChanges } from "../event-document.ts";
import { stateLabel } from "./row-verdict.ts";

const cutNote = "\n\n(cut)";

/**
 * Renders a pull request's comment: the marker in the first line, then the configured template or the default table. Inserted
 * values are escaped for Markdown. Output beyond `limits.commentBodyMax` UTF-16 units is cut by whole lines.
 * @throws TemplateError if the template is invalid or does not render.
 */
export function renderComment(
  config: PullRequestCommentConfig,
  { marker, installation = "", rows, targets, pullRequest }: Comment & { readonly pullRequest: CommentData["pullRequest"] },
): string {
  if (config.body === "") return commentBody({ marker, installation, rows, targets });
  const { number, title } = pullRequest;
  const context: CommentData = { installation, pullRequest: { number, title }, rows: inOrder(rows, targets).map(rowData) };
  const text = renderField(config, { source: config.body, contentType: gitHubMarkdown, context });
  return `${marker}\n${cutLines(text, limits.commentBodyMax - marker.length - 1)}`;
}

function rowData(row: CommentRow): CommentData["rows"][number] {
  const { gitRepo, target, state, commit, rolledBackTo, ready, total, offline, failed, failureMessage, changed } = row;
  return {
    gitRepo,
    target,
    state,
    label: stateLabel(row),
    commit,
    rolledBackTo,
    ready,
    total,
    offline,
    failed,
    failedNames: [...row.failedNames],
    failureMessage,
    changed,
    changes: row.changes === undefined ? null : sentChanges(row.changes),
    updatedTime: isoTime(row.updatedMs),
  };
}

/** Cuts only between lines: a cut inside a line could break its markup or escaping. */
function cutLines(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = text.lastIndexOf("\n", max - cutNote.length);
  return `${text.slice(0, Math.max(0, end))}${cutNote}`;
}
