import { escapeMarkdown, fencedBlock } from "../template/escape-markdown.ts";
import type { CommentRow } from "./comment-row.ts";
import { failedWhat, placeOf, waitOf } from "./comment-words.ts";
import { cutToCause } from "./cut-to-cause.ts";
import { bundleErrorLine, errorBlock } from "./error-text.ts";

/** Some three lines of a comment. */
const causeMax = 240;

/** Why a row fails or waits, in Markdown; undefined for any other row. The cause stands unfolded, and the whole error is folded. */
export function causeNote(row: CommentRow, { namesPlace }: { namesPlace: boolean }): string | undefined {
  const note = (what: string, cause: string) =>
    `**${escapeMarkdown(namesPlace ? `${placeOf(row)}: ${what}` : what)}**\n> ${escapeMarkdown(cutToCause(cause, causeMax))}\n`;
  const wait = waitOf(row);
  if (wait !== undefined) return note("Not deployed yet", wait);
  if (row.state !== "failed") return undefined;
  const shown = note(failedWhat(row), causeOf(row) || "Fleet gave no reason.");
  const whole = errorBlock(row.failureMessage);
  if (whole === "") return shown;
  return `${shown}\n<details><summary>The whole error</summary>\n\n${fencedBlock(whole)}\n\n</details>\n`;
}

/** The error of a cluster begins with its bundle's name. */
function causeOf({ failed, failureMessage }: CommentRow): string {
  const [start = "", bundle = ""] = (failed > 0 && /^([a-z0-9][-a-z0-9.]{0,252}): /.exec(failureMessage)) || [];
  return bundleErrorLine({ bundle, message: failureMessage.slice(start.length) });
}
