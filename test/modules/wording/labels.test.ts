import { expect, onTestFinished, test } from "vitest";
import { type VerdictKind, verdictTexts } from "../../../src/core/message/sentences/verdict-labels.ts";
import { commentLines } from "./comments.ts";
import { messageLines } from "./messages.ts";
import { ownStatusLines } from "./own-statuses.ts";

const allTexts = () => [...commentLines(), ...messageLines(), ...ownStatusLines()].join("\n");
const before = allTexts();

/** All texts while the table has another label for this verdict. */
function textsWith(kind: VerdictKind, label: string): string {
  const words: { label: string } = verdictTexts[kind];
  const usual = words.label;
  onTestFinished(() => void (words.label = usual));
  words.label = label;
  return allTexts();
}

test.each(Object.keys(verdictTexts) as VerdictKind[])("another label for %s changes only that label", (kind) => {
  const { label } = verdictTexts[kind];
  // A replacement of the same length does not change where texts are truncated.
  const other = "Q".padEnd(label.length, "z");
  const back = textsWith(kind, other).replaceAll(other, label).replaceAll(other.toLowerCase(), label.toLowerCase());
  expect(back).toBe(before);
});

test("a row with another label keeps its first line", () => {
  const texts = textsWith("underWay", "Rolling out");
  expect(texts).toContain("| ⏳ Rolling out |");
  expect(texts).toContain("### ⏳ shop 2.4.1 is deploying to prod");
  expect(texts).not.toContain("⏳ Deploying");
});
