import { escapeMarkdown, fencedBlock } from "../template/escape-markdown.ts";
import type { CommentRow } from "./comment-row.ts";
import { failedWhat, placeOf, waitOf } from "./comment-words.ts";
import { cutToCause } from "./cut-to-cause.ts";
import { bundleErrorLine, errorBlock } from "./error-text.ts";
import { listNames } from "./names.ts";

/** Some three lines of a comment. */
const causeMax = 240;

/** Why a row fails or waits, in Markdown, or what failed beside it. The cause stands unfolded, and the whole error is folded. */
export function causeNote(row: CommentRow, { namesPlace }: { namesPlace: boolean }): string | undefined {
  const note = (what: string, cause: string) =>
    `**${escapeMarkdown(namesPlace ? `${placeOf(row)}: ${what}` : what)}**\n> ${escapeMarkdown(cutToCause(cause, causeMax))}\n`;
  const wait = waitOf(row);
  if (wait !== undefined) return note("Not deployed yet", wait);
  if (row.state !== "failed") return neighbourNote(row, { namesPlace });
  const shown = note(failedWhat(row), causeOf(row) || "Fleet gave no reason.");
  const whole = errorBlock(row.failureMessage);
  if (whole === "") return shown;
  return `${shown}\n<details><summary>The whole error</summary>\n\n${fencedBlock(whole)}\n\n</details>\n`;
}

/** Explains why the commit's status is red beside a green row. */
function neighbourNote(row: CommentRow, { namesPlace }: { namesPlace: boolean }): string | undefined {
  const { count = 0, names = [] } = row.remarks?.failingBeside ?? {};
  if (count === 0) return undefined;
  const subject = `${listNames(names, count)}${namesPlace ? ` in ${placeOf(row)}` : ""}`;
  return `ℹ️ ${escapeMarkdown(subject)}, which this pull request did not change, ${count === 1 ? "was" : "were"} not healthy at that time.\n`;
}

/** The error of a cluster begins with its bundle's name. */
function causeOf({ failed, failureMessage }: CommentRow): string {
  const [start = "", bundle = ""] = (failed > 0 && /^([a-z0-9][-a-z0-9.]{0,252}): /.exec(failureMessage)) || [];
  return bundleErrorLine({ bundle, message: failureMessage.slice(start.length) });
}
