import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { limits } from "../../src/core/limits.ts";

test("core/limits.ts has only numbers that several files of the product use", () => {
  const files = globSync(join(import.meta.dirname, "../../src/**/*.ts")).filter((it) => !it.endsWith(".test.ts"));
  // A comment names a limit in backticks, and does not count.
  const uses = files.map((it) => new Set(readFileSync(it, "utf8").match(/(?<!`)\blimits\.\w+/g)));
  const unshared = Object.keys(limits).filter((key) => uses.filter((it) => it.has(`limits.${key}`)).length < 2);
  expect(unshared, "move each into the file that uses it").toEqual([]);
});
