import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { z } from "zod";
import { fieldRows } from "../../../scripts/generate/field-rows.ts";
import { generatedFiles } from "../../../scripts/generate/generated-files.ts";

const root = join(import.meta.dirname, "../../..");
const generated = generatedFiles();

test.each([...generated])("%s is what npm run generate writes", async (path, text) => {
  expect(await readFile(join(root, path), "utf8")).toBe(text);
});

test.each(["deploy/crds", "deploy/chart/files/crds"])("%s has no other files", async (folder) => {
  const files = (await readdir(join(root, folder))).map((it) => `${folder}/${it}`);
  expect(files.sort()).toEqual([...generated.keys()].filter((it) => it.startsWith(`${folder}/`)).sort());
});

test.each([
  ["before", z.array(z.string()).describe("Names").optional()],
  ["after", z.array(z.string()).optional().describe("Names")],
])("the reference shows a list's description that is set %s `optional()`", (_, schema) => {
  expect(fieldRows(schema, "names")).toEqual([["`names`", "list of strings", "Names"]]);
});

test("every event field has a description", () => {
  const rows = generated.get("docs/reference/events.md")?.match(/^\| `.*/gm) ?? [];
  expect(rows.length).toBeGreaterThan(100);
  expect(rows.filter((it) => /\|\s*\|$/.test(it))).toEqual([]);
});
