import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readDocuments, root } from "./markdown.ts";

const documents = new Map(readDocuments().map((it) => [it.file, it]));
const folders = ["src", "simulator", "test", "bench", "scripts", "lint"];

test("the document sections that comments cite exist", () => {
  // The tests of documents have documents of their own.
  const files = folders.flatMap((it) => globSync(`${it}/**/*.{ts,js}`, { cwd: root, exclude: ["test/docs/**"] }));
  const references = files.flatMap((file) => {
    const lines = readFileSync(join(root, file), "utf8").split("\n");
    return referencesIn(lines.map((it) => it.replace(/^\s*(?:\*|\/\/)/, "")).join(" ")).map((it) => `${file}: ${it}`);
  });
  expect(references.length).toBeGreaterThan(100);
  expect(references.filter((it) => !leadsSomewhere(it.slice(it.indexOf(": ") + 2)))).toEqual([]);
});

test("a reference that leads nowhere is found", () => {
  const text =
    "(fleet-facts §1.3, §9.9) (design §7) (docs/guarantees.md#order, docs/guarantees.md#lies) (docs/no.md) (RFC 9110 §9.3.6)";
  expect(referencesIn(text).filter((it) => !leadsSomewhere(it))).toEqual([
    "fleet-facts §9.9",
    "design §7",
    "docs/guarantees.md#lies",
    "docs/no.md",
  ]);
});

/** "fleet-facts §1.3" for each section of ours that is named, and "docs/guarantees.md#order". Sections of standards are not ours. */
function referencesIn(text: string): string[] {
  const sections = text.matchAll(/\b(design|\w+-facts)((?:[, ]+(?:§[\d.]*\d|step \d|W\d))+)/g);
  const named = [...sections].flatMap(([, name = "", all = ""]) =>
    [...all.matchAll(/§[\d.]*\d/g)].map(([it]) => `${name} ${it}`),
  );
  const places = [...text.matchAll(/(?<![\w/])docs\/[\w/-]+\.md(?:#[\w-]+)?/g)].map(([it]) => it);
  return [...named, ...places];
}

function leadsSomewhere(reference: string): boolean {
  const [file = "", anchor = ""] = reference.split("#");
  if (file.startsWith("docs/")) return anchor === "" ? documents.has(file) : documents.get(file)?.anchors.has(anchor) === true;
  const [name = "", section = ""] = reference.split(" §");
  const lines = documents.get(`docs/internals/${name}.md`)?.prose ?? [];
  return lines.some(({ text }) => /^#+ ([\d.]*\d)\.? /.exec(text)?.[1] === section);
}
