import { expect, test } from "vitest";
import { escapeDiscord, escapeMarkdown, escapeSlack } from "./escape-markdown.ts";
import { toOneLine, toOneLineName, toPrintable } from "./one-line.ts";

test.each([
  ["Persian", "می\u200Cشود"],
  ["a Persian ending on a Latin word", "API\u200Cها"],
  ["a joiner at the end of a Malayalam word", "അവന്\u200D a"],
  ["a family", "👩\u200D👩\u200D👧"],
  ["a skin tone", "👩🏽\u200D🚀"],
  ["a variation selector", "🏳\uFE0F\u200D🌈"],
  ["the flag of Wales", "🏴\u{E0067}\u{E0062}\u{E0077}\u{E006C}\u{E0073}\u{E007F}"],
])("%s stays whole", (_, text) => {
  for (const write of [toOneLine, toPrintable, escapeMarkdown, escapeDiscord, escapeSlack]) expect(write(text)).toBe(text);
});

test.each([
  ["signs that reverse text", "\u202Eمی\u2067\u200Fشود\u061C", "میشود"],
  ["joiners inside ASCII", "\u200D/cl\u200Cose \u200D", "/close "],
  ["a joiner that begins a word", "\u200Dé", "é"],
  ["a message in joiners", `é${"\u200C\u200D".repeat(20)}a`, "é\u200Ca"],
  ["tags that make no flag", "🏴\u{E0068}\u{E0069}\u{E007F}", "🏴"],
])("%s: what is hidden is removed", (_, text, left) => {
  expect([toOneLine(text), toPrintable(text)]).toEqual([left.trim(), left]);
});

test("a name keeps no joiner", () => {
  expect(toOneLineName(" gate/é\u200D\n")).toBe("gate/é");
});
