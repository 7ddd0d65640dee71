import { quoted } from "../message/comment/comment-cause.ts";
import type { CommentRow } from "../message/comment/comment-row.ts";
import { clusters } from "../message/comment/comment-table.ts";
import { commitText, nameText } from "../message/comment/comment-words.ts";
import { shortLabel } from "../message/comment/row-verdict.ts";
import { causeOf } from "../message/comment/row-cause.ts";

/**
 * True if `body` has the layout of releases up to 6f65138b, and says what the rows say. A comment is not edited only to change
 * its layout.
 */
export function isFormerLayoutOf(body: string, rows: readonly CommentRow[]): boolean {
  if (!/^### (?:Deployments|Previews) of this pull request/m.test(body)) return false;
  const shown = (body.match(/^\| (?!GitRepo \|).*\|/gm) ?? []).map((line) =>
    line
      .replace(/^\| \[(.*?)\]\(\S*\)/, "| $1")
      .replace(/ \d{4}-\d\d-\d\d \d\d:\d\d \|$/, "")
      .replace("|  |", "|"),
  );
  const lineOf = (row: CommentRow) =>
    `| ${[nameText(row.gitRepo), nameText(row.target), shortLabel(row), commitText(row.commit), clusters(row)].filter(Boolean).join(" | ")} |`;
  // The many unchanged GitRepos of a monorepo were only counted.
  const isCounted = (row: CommentRow) => !row.changed && row.state !== "failed" && /^\d+ GitRepos were not changed/m.test(body);
  const [lines, wanted] = [new Set(shown), new Set(rows.map(lineOf))];
  return (
    shown.every((it) => wanted.has(it)) &&
    rows.every((it) => lines.has(lineOf(it)) || isCounted(it)) &&
    rows.flatMap((it) => causeOf(it) ?? []).every((it) => body.includes(quoted(it)))
  );
}
