import { expect, test } from "vitest";
import { pickNearestLocation, createFileLocator } from "./folders.ts";

const place = createFileLocator({
  paths: ["apps/pay"],
  otherPaths: () => ["apps/pay", "apps/cart", "apps/payroll", "apps", "docs/site"],
});

test.each([
  ["inside", "a file in its folder", ["apps/pay/fleet.yaml"]],
  ["inside", "one file below its folder, among others", ["docs/a.txt", "apps/pay/templates/a.yaml"]],
  ["inside", "a page in its folder", ["apps/pay/README.md"]],
  ["elsewhere", "files of two other apps", ["apps/cart/templates/a.yaml", "apps/payroll/a.yaml"]],
  ["elsewhere", "another app's file, and a workflow", ["docs/site/a.yaml", ".github/workflows/ci.yaml"]],
  ["nowhere", "workflows, docs and the root's pages", [".github/ci.yaml", "docs/a.png", "README.md", "Readme", ".gitignore"]],
  ["unclear", "another app's file, and one in the root", ["apps/cart/a.yaml", "values.yaml"]],
  ["unclear", "a folder that only an app around this one reads", ["apps/common/a.yaml"]],
  ["unclear", "a folder whose name only begins like another app's", ["apps/cart-values/a.yaml"]],
  ["unclear", "a folder whose name only begins like a page's", ["readme-app/a.yaml", "docs-app/a.yaml"]],
  ["unclear", "no files", []],
])("%s: %s", (expected, _name, paths) => {
  expect(pickNearestLocation(paths.map((path) => place({ path, oldPath: path })))).toBe(expected);
});

test("a file that is moved out of the GitRepo's folders changes them", () => {
  expect(place({ path: "docs/old.yaml", oldPath: "apps/pay/old.yaml" })).toBe("inside");
});
