import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { plainManifestFiles } from "../../../../scripts/generate/plain-manifests.ts";
import { helm } from "./render.ts";

const root = join(import.meta.dirname, "../../../..");

test.each([...plainManifestFiles(helm)])("%s is what `npm run generate` makes of the chart", (path, text) => {
  expect(readFileSync(join(root, path), "utf8")).toBe(text);
});
