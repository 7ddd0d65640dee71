import { quoted } from "../message/comment/comment-cause.ts";
import type { CommentRow } from "../message/comment/comment-row.ts";
import { clusters } from "../message/comment/comment-table.ts";
import { commitText, nameText } from "../message/comment/comment-words.ts";
import { causeOf } from "../message/comment/row-cause.ts";
import { clustersText } from "../message/sentences/app-words.ts";
import { companyText, rowVerdict } from "../message/comment/row-verdict.ts";
import type { VerdictKind } from "../message/sentences/verdict-words.ts";

/**
 * True if `body` has the layout of 0.1.0 up to build 5 (test/upgrade/README.md), and says what the rows say. A comment is not
 * edited only to change its layout.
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
    `| ${[nameText(row.gitRepo), nameText(row.target), labelOf(row), commitText(row.commit), clusters(row)].filter(Boolean).join(" | ")} |`;
  // The many unchanged GitRepos of a monorepo were only counted.
  const isCounted = (row: CommentRow) => !row.changed && row.state !== "failed" && /^\d+ GitRepos were not changed/m.test(body);
  const [lines, wanted] = [new Set(shown), new Set(rows.map(lineOf))];
  return (
    shown.every((it) => wanted.has(it)) &&
    rows.every((it) => lines.has(lineOf(it)) || isCounted(it)) &&
    rows.flatMap((it) => causeOf(it) ?? []).every((it) => body.includes(quoted(it)))
  );
}

/** The labels of that layout. They never change. */
const labels: Readonly<Partial<Record<VerdictKind, string>>> = {
  deployed: "✅ Deployed",
  deployedEarlier: "✅ Deployed",
  unchanged: "➖ No changes",
  underWay: "⏳ In progress",
  waiting: "⏳ Waiting",
  failed: "❌ Failed",
  edited: "⚠️ Deployed, then changed on ",
  heldUp: "⚠️ Held up",
  failingSince: "⚠️ Failing",
  unchangedBesideFailure: "⚠️ No changes",
  heldBackByFailure: "⚠️ Held back",
  deployedBesideFailure: "⚠️ Change deployed",
  reverted: "↩️ Reverted",
  replaced: "↪️ Replaced",
  unconfirmed: "⚠️ Not confirmed",
  rolledBack: "↩️ Rolled back",
  rewritten: "⚠️ History was rewritten",
  switched: "⚠️ No longer deployed",
  removed: "🗑️ Removed",
  kept: "⚠️ No longer managed",
};

/** A verdict that the layout did not have gets a label that no comment shows. */
function labelOf(row: CommentRow): string {
  const { kind, rest = "" } = rowVerdict(row);
  return `${labels[kind] ?? kind}${kind === "edited" ? clustersText(row.failed) : rest}${companyText(row)}`;
}
