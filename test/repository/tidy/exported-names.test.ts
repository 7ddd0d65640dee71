import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

/** Each host's response schemas are used through a namespace import, as in `responses.commit`. */
const isNamespace = (file: string) => /^src\/hosts\/\w+\/responses\.ts$/.test(file);

const exported = globSync("src/**/*.{ts,tsx}")
  .filter((file) => !file.endsWith(".test.ts") && !isNamespace(file))
  .flatMap((file) => {
    const declarations = readFileSync(file, "utf8").matchAll(
      /^export (?:async )?(function|const|class|interface|type)\*? (\w+)/gm,
    );
    return [...declarations].map(([, kind, name = ""]) => ({ file, kind, name }));
  });

test("each exported name is declared in one file", () => {
  const duplicates = [...Map.groupBy(exported, (it) => it.name)]
    .map(([name, all]) => [name, [...new Set(all.map((it) => it.file))]] as const)
    .filter(([, files]) => files.length > 1);
  expect(exported.length).toBeGreaterThan(2_000);
  expect(duplicates).toEqual([]);
});

test("no exported function is a noun with `Of`", () => {
  expect(exported.filter((it) => it.kind === "function" && /^(?!is|has|parse)[a-z]\w*Of$/.test(it.name))).toEqual([]);
});
