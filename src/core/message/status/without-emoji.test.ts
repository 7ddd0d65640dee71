import { expect, test } from "vitest";
import { withoutEmoji } from "./without-emoji.ts";

test.each([
  ["🚨 set image.tag", "set image.tag"],
  ["👩🏽‍🚀🚀 up", "up"],
  ["⚠️ 2/2 clusters, größer, 部署", "⚠️ 2/2 clusters, größer, 部署"],
])("%s becomes %s", (text, expected) => {
  expect(withoutEmoji(text)).toBe(expected);
});
