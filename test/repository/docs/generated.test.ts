import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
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
