import { expect, test } from "vitest";
import { proseWidth, wrapProse } from "../../../scripts/wrap/wrap-prose.ts";

const long = "word ".repeat(30).trim();

test("a long paragraph is wrapped, and a list item keeps its indentation", () => {
  const first = "word ".repeat(20).trim();
  expect(wrapProse(long)).toBe(`${first}\n${"word ".repeat(10).trim()}`);
  expect(wrapProse(`- short\n- ${long}`).split("\n")).toEqual([
    "- short",
    `- ${"word ".repeat(19).trim()}`,
    `  ${"word ".repeat(11).trim()}`,
  ]);
});

test("tables, headings, blocks and generated text are unchanged", () => {
  const text = [`# ${long}`, `| ${long} |`, "```text", long, "```", "<!-- made: x -->", long, "<!-- /made -->"].join("\n");
  expect(wrapProse(text)).toBe(text);
});

test("a paragraph without a long line stays as it is", () => {
  expect(wrapProse("one\ntwo\nthree")).toBe("one\ntwo\nthree");
});

test("code and links are not split, and no line begins with Markdown syntax", () => {
  const almost = "x".repeat(proseWidth - 4);
  expect(wrapProse(`${almost} \`npm run demo\` [a b](c.md)`)).toBe(`${almost}\n\`npm run demo\` [a b](c.md)`);
  expect(wrapProse(`one ${almost} - two`)).toBe(`one\n${almost} -\ntwo`);
  expect(wrapProse(`one ${almost} 15. two`)).toBe(`one\n${almost} 15.\ntwo`);
});
