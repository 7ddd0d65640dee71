import { expect, test } from "vitest";
import { sampleRow } from "../../test/support/samples/comment-row.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import { hasUnreportedFailure, addReportedFailures, parseReportedFailures, embedReportedFailures } from "./reported-failures.ts";

const runs = (target: string, commit: string, updatedMs: number) => sampleRow({ target, commit, updatedMs });
const fails = (...row: Parameters<typeof runs>): CommentRow => ({ ...runs(...row), state: "failed", needsAnnouncement: true });
const back = (...row: Parameters<typeof runs>): CommentRow => ({ ...fails(...row), state: "rolledBack" });

/** Whether each version of a comment has an unreported failure. Each version gets only the text of the previous one. */
function newsIn(...versions: (readonly CommentRow[])[]): string {
  let body = "";
  const marks = versions.map((rows) => {
    const told = parseReportedFailures(body.replaceAll("\n", "\r\n"));
    body = embedReportedFailures("marker\ntext", addReportedFailures(rows, told));
    return hasUnreportedFailure(rows, told) ? "!" : ".";
  });
  return marks.join("");
}

test.each([
  ["it spreads to another row", "!.", [[fails("a", "b", 1)], [fails("a", "b", 1), fails("z", "c", 2)]]],
  ["the next commit fails too", "!.", [[fails("a", "b", 1)], [fails("a", "c", 2)]]],
  ["it is rolled back", "!.", [[fails("a", "b", 1)], [back("a", "b", 2)]]],
  ["the same commit breaks again", "!..", [[fails("a", "b", 1)], [runs("a", "b", 2)], [fails("a", "b", 3)]]],
  ["an older success shows in between", "!..", [[fails("a", "b", 2)], [runs("a", "b", 1)], [back("a", "c", 3)]]],
  ["it recovers, and is then rolled back", "!.!", [[fails("a", "b", 1)], [runs("a", "b", 2)], [back("a", "b", 3)]]],
  ["its fix fails in the next stage", "!!", [[fails("a", "b", 1)], [runs("a", "c", 2), fails("z", "c", 3)]]],
  ["its GitRepo goes, and another fails", "!!", [[fails("a", "b", 1)], [fails("z", "c", 2)]]],
])("a failure, and then %s", (_name, news, versions) => {
  expect(newsIn(...versions)).toBe(news);
});

test("a comment that needs no announcement has no hidden line, and one further down is not read", () => {
  const told = addReportedFailures([fails("a", "b", 1)], parseReportedFailures(""));
  expect(embedReportedFailures("marker\ntext", addReportedFailures([runs("a", "b", 1)], parseReportedFailures("")))).toBe(
    "marker\ntext",
  );
  expect(parseReportedFailures(`marker\n${embedReportedFailures("heading\ntext", told)}`)).toEqual(parseReportedFailures(""));
});

test("the line stays short however many rows fail", () => {
  const rows = Array.from({ length: 2_000 }, (_, index) => fails(`t${index}`, `c${index}`, 1));
  const told = addReportedFailures(rows, parseReportedFailures(""));
  expect(embedReportedFailures("marker\n", told).length).toBeLessThan(1_100);
  expect(hasUnreportedFailure(rows, told)).toBe(false);
});
