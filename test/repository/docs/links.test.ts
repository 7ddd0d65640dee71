import { existsSync } from "node:fs";
import { join, normalize } from "node:path/posix";
import { expect, test } from "vitest";
import { writtenFiles } from "../../../scripts/wrap/written-files.ts";
import { type Document, parseDocument, readDocuments, root } from "./markdown.ts";

const documents = readDocuments();

test("the pages next to the code and the tests are checked too, but not those of dependencies", () => {
  const files = documents.map((it) => it.file);
  expect(files).toEqual(expect.arrayContaining(["README.md", "docs/architecture.md", "test/recordings/beside-gitea/README.md"]));
  expect(files.filter((it) => it.includes("node_modules"))).toEqual([]);
});

test("every link points to a file in the repository, and to an existing heading", () => {
  expect(documents.flatMap((it) => brokenLinks(it, documents))).toEqual([]);
});

test("a broken link is detected: to a file, to a heading, or to a path outside the repository", () => {
  const text =
    "# Here\n[a](nowhere.md) [b](#here) [c](#there) [d](guarantees.md#what-a-report-means) [e](guarantees.md#lies) [f](../../x.md)";
  const broken = brokenLinks(parseDocument("docs/some.md", text), documents);
  expect(broken.map((it) => it.split(": ")[1])).toEqual(["nowhere.md", "#there", "guarantees.md#lies", "../../x.md"]);
});

test("the index has every document", () => {
  const index = documents.find((it) => it.file === "docs/README.md");
  const listed = new Set(index?.links.map((it) => normalize(join("docs", it.target))));
  expect(
    documents.map((it) => it.file).filter((it) => it.startsWith("docs/") && it !== "docs/README.md" && !listed.has(it)),
  ).toEqual([]);
});

test("every source file that a page names exists", () => {
  const files = writtenFiles("*.{ts,tsx}").map((it) => `/${it}`);
  const missing = documents.flatMap(({ file, prose, blocks }) => {
    const named = [...prose, ...blocks].flatMap(({ text }) => text.match(/(?<=^|[\s`])\w[\w./-]*\.tsx?\b/g) ?? []);
    return named.filter((name) => !files.some((it) => it.endsWith(`/${name}`))).map((it) => `${file}: ${it}`);
  });
  expect(missing).toEqual([]);
});

function brokenLinks({ file, links, anchors }: Document, all: readonly Document[]): string[] {
  return links.flatMap(({ line, target }) => {
    if (target.startsWith("https://")) return [];
    const [path = "", anchor = ""] = target.split("#");
    const place = `${file}:${line}: ${target}`;
    const linked = path === "" ? file : normalize(join(file, "..", path));
    if (linked.startsWith("..") || !(path === "" || existsSync(join(root, linked)))) return [`${place}: there is no such file`];
    if (anchor === "") return [];
    const known = path === "" ? anchors : all.find((it) => it.file === linked)?.anchors;
    return known?.has(anchor) === true ? [] : [`${place}: there is no such heading`];
  });
}
