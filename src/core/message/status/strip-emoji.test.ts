import { expect, test } from "vitest";
import { stripEmoji } from "./strip-emoji.ts";

test.each([
  ["🚨 set image.tag", "set image.tag"],
  ["👩🏽‍🚀🚀 up", "up"],
  ["⚠️ 2/2 clusters, größer, 部署", "⚠️ 2/2 clusters, größer, 部署"],
])("%s becomes %s", (text, expected) => {
  expect(stripEmoji(text)).toBe(expected);
});
