import { readFileSync } from "node:fs";
import { join } from "node:path/posix";
import { expect, test } from "vitest";
import { writtenFiles } from "../../../scripts/wrap/written-files.ts";
import { type Document, readDocuments, root } from "./markdown.ts";

const documents = readDocuments();

test("the pages and sections that comments cite exist", () => {
  // The tests of the documentation cite their own sample documents.
  const files = [...writtenFiles("*.{ts,tsx,js,sh,yaml}"), ".ci/run", ".ci/long"].filter(
    (it) => !it.startsWith("test/repository/docs/"),
  );
  const references = files.flatMap((file) =>
    referencesIn(readFileSync(join(root, file), "utf8")).map((reference) => ({ file, reference })),
  );
  expect(references.length).toBeGreaterThan(100);
  expect(references.filter((it) => !leadsSomewhere(it.reference)).map((it) => `${it.file}: ${it.reference}`)).toEqual([]);
});

test("a broken reference is detected", () => {
  const text = [
    "// (fleet-facts §1.3, §9.9) (design §7) (RFC 9110 §9.3.6) (CONTRIBUTING.md#publish-a-release, CONTRIBUTING.md#lies)",
    " * See test/README.md, simulator/no.md, fleet-facts.md and no-facts.md.",
    'const files = ["data.md", "docs/architecture.md", "docs/no.md"]; // beside.md',
  ].join("\n");
  expect(referencesIn(text).filter((it) => !leadsSomewhere(it))).toEqual([
    "fleet-facts §9.9",
    "design §7",
    "CONTRIBUTING.md#lies",
    "simulator/no.md",
    "no-facts.md",
    "beside.md",
    "docs/no.md",
  ]);
});

/**
 * Returns "fleet-facts §1.3" for each cited section of our docs, and "docs/guarantees.md#order" for each cited page. Sections of
 * standards are ignored. Outside of comments, only a path below docs/ counts, because the tests' repositories have Markdown files
 * too.
 */
function referencesIn(source: string): string[] {
  const text = source.replaceAll(/\n\s*(?:\*|\/\/)/g, " ");
  const sections = text.matchAll(/\b(design|\w+-facts)(?:\.md`?)?((?:[, ]+(?:§[\d.]*\d|step \d|W\d))+)/g);
  const named = [...sections].flatMap(([, name = "", all = ""]) =>
    [...all.matchAll(/§[\d.]*\d/g)].map(([it]) => `${name} ${it}`),
  );
  const comments = source.match(/(?:^\s*(?:\*|#)|(?:^|\s)\/[/*]).*/gm) ?? [];
  const pages = [...pagesIn(comments.join("\n")), ...pagesIn(source).filter((it) => it.startsWith("docs/"))];
  return [...named, ...new Set(pages)];
}

function pagesIn(text: string): readonly string[] {
  return text.match(/(?<![\w/.-])\w[\w/.-]*\.md\b(?:#[\w-]+)?/g) ?? [];
}

function leadsSomewhere(reference: string): boolean {
  const [name = "", section] = reference.split(" §");
  if (section !== undefined) return pagesCalled(`${name}.md`).some((it) => hasSection(it, section));
  const [file = "", anchor] = reference.split("#");
  return pagesCalled(file).some((it) => anchor === undefined || it.anchors.has(anchor));
}

/** A comment may omit the first folders of a page's path, as it does for a source file. */
function pagesCalled(name: string): readonly Document[] {
  return documents.filter((it) => `/${it.file}`.endsWith(`/${name}`));
}

function hasSection({ prose }: Document, section: string): boolean {
  return prose.some(({ text }) => /^#+ ([\d.]*\d)\.? /.exec(text)?.[1] === section);
}
