import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { writtenFiles } from "../../../scripts/wrap/written-files.ts";
import { root } from "./markdown.ts";

const read = (file: string) => readFileSync(join(root, file), "utf8");

test.each(writtenFiles("README.md").filter((it) => it.startsWith("src/")))(
  "%s begins with the file to read first, and then has the invariants",
  (page) => {
    const [, job = "", invariants = ""] = read(page).split("\n\n");
    const [, first = "none"] = /Read\s+`(\S+\.ts)`/.exec(job) ?? [];
    expect(existsSync(join(root, dirname(page), first)), first).toBe(true);
    expect(invariants).toMatch(/^- /);
  },
);

test("the page of known faults has each fault that a test names, and no other", () => {
  const named = writtenFiles("known-faults.ts").flatMap((file) => read(file).match(/(?<=^ {2}")[a-z-]+(?=": \{)/gm) ?? []);
  const listed = read("docs/reference/known-faults.md").match(/(?<=^\| `)[a-z-]+/gm) ?? [];
  expect(named.length).toBeGreaterThan(0);
  expect(listed.toSorted()).toEqual(named.toSorted());
});

test("each known fault is a limitation with a reason, or is fixable in an existing file", () => {
  const rows = read("docs/reference/known-faults.md").match(/^\| `.*/gm) ?? [];
  const isClassified = (row: string) => {
    const [, file] = /\| Fixable: `(\S+)` \|$/.exec(row) ?? [];
    return file === undefined ? /\| Limit: [^|]+\|$/.test(row) : existsSync(join(root, "src/core", file));
  };
  expect(rows.filter((it) => !isClassified(it))).toEqual([]);
});
