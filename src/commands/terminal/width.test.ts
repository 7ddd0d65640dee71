import { expect, test } from "vitest";
import { truncateEnd, truncateNames, getDisplayWidth, wrapText } from "./width.ts";

test.each([
  ["山田 太郎", 9],
  ["カート（２）。", 14],
  ["ｶｰﾄ", 3],
  ["한글", 4],
  ["e\u0301…", 2],
  ["👩‍👩‍👧", 2],
  ["🇵🇹👍🏽⚠️", 6],
])("%s takes %i cells", (text, cells) => {
  expect(getDisplayWidth(text)).toBe(cells);
});

test("truncation splits no character and no version", () => {
  expect(truncateEnd("配送日👩‍👩‍👧を表示", 10)).toBe("配送日👩‍👩‍👧…");
  expect(truncateEnd("Bump wiki to 1.20.3 today", 17)).toBe("Bump wiki to…");
  expect(wrapText("with wiki:1.20.3, Bump", 12)).toEqual(["with", "wiki:1.20.3,", "Bump"]);
});

test.each([
  ["eu-monitoring-exporter", "us-monitoring-exporter"],
  ["monitoring-exporter-eu", "monitoring-exporter-us"],
  ["monitoring-stack-eu-blackbox-exporter", "monitoring-stack-us-blackbox-exporter"],
])("%s and %s still differ when they are truncated", (...names) => {
  const cut = [...truncateNames(names, 10).values()];
  expect(new Set(cut).size).toBe(2);
  expect(cut.map(getDisplayWidth)).toEqual([10, 10]);
});
