import { expect, test } from "vitest";
import { placing } from "./folders.ts";

const place = placing({ paths: ["apps/pay"], otherPaths: () => ["apps/pay", "apps/cart", "apps/payroll", "apps"] });

test.each([
  ["inside", "a file in its folder", ["apps/pay"]],
  ["inside", "one file below its folder, among others", ["docs", "apps/pay/templates"]],
  ["elsewhere", "files of two other apps", ["apps/cart/templates", "apps/payroll"]],
  ["unclear", "another app's file, and one in the root", ["apps/cart", ""]],
  ["unclear", "a folder that only an app around this one reads", ["apps/common"]],
  ["unclear", "a folder whose name only begins like another app's", ["apps/cart-values"]],
  ["unclear", "no files", []],
  ["unclear", "files that the host did not list", undefined],
])("%s: %s", (whereabouts, _name, folders) => {
  expect(place(folders)).toBe(whereabouts);
});
