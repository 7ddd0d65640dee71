import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writtenFiles } from "../../../scripts/wrap/written-files.ts";

const root = join(import.meta.dirname, "../../..");
const read = (file: string) => readFileSync(join(root, file), "utf8");

/** The first seven characters of each commit in the table of releases or in the name of a stored file. */
const commits = [read("test/upgrade/README.md"), ...readdirSync(join(root, "test/upgrade/stored"))].flatMap(
  (it) => it.match(/(?<=[`-])[0-9a-f]{7}(?=[0-9a-f]*[`.])/g) ?? [],
);

function commentsWithCommit(source: string): readonly string[] {
  const comments = source.match(/(?:^\s*\*|\/[/*]).*/gm) ?? [];
  return comments.filter((comment) => commits.some((it) => comment.includes(it)));
}

test("no comment in src names a release by its commit", () => {
  const files = writtenFiles("*.{ts,tsx}").filter((it) => it.startsWith("src/"));
  expect(files.length).toBeGreaterThan(100);
  expect(files.flatMap((file) => commentsWithCommit(read(file)).map((it) => `${file}: ${it}`))).toEqual([]);
});

test("a comment with a release's commit is detected, and one with a sample commit is not", () => {
  const found = ["// Up to 6f65138b, it was so.", " * As de42d83 stored it.", "/** Since 200a25b. */"];
  expect(commentsWithCommit([...found, "// `Rolled back to 1d0c3e2`"].join("\n"))).toEqual(found);
});
