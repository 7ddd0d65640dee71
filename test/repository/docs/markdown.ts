import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writtenFiles } from "../../../scripts/wrap/written-files.ts";

/** The repository's root. Document paths are relative to it. */
export const root = join(import.meta.dirname, "../../..");

/** A fenced block. `info` is the text after the opening fence: the language first, then markers for the tests ("sh test"). */
export interface Block {
  readonly file: string;
  /** The line of the opening fence, counted from 1. */
  readonly line: number;
  readonly info: string;
  readonly text: string;
}

export interface Link {
  readonly line: number;
  readonly target: string;
}

export interface Document {
  /** Relative to the root: "docs/reference/webhooks.md". */
  readonly file: string;
  readonly blocks: readonly Block[];
  /** Inline links outside of blocks and code, with their anchors. */
  readonly links: readonly Link[];
  /** The anchors that GitHub generates from the headings. */
  readonly anchors: ReadonlySet<string>;
  /** The inline code spans. */
  readonly codes: readonly { readonly line: number; readonly text: string }[];
  /** The lines outside of blocks. */
  readonly prose: readonly { readonly line: number; readonly text: string }[];
}

/** Every Markdown file of the repository: the manual, and the pages next to the code and the tests. */
export function readDocuments(): readonly Document[] {
  return writtenFiles("*.md").map((file) => parseDocument(file, readFileSync(join(root, file), "utf8")));
}

export function parseDocument(file: string, text: string): Document {
  const blocks: Block[] = [];
  const prose: { line: number; text: string }[] = [];
  let open: { fence: string; info: string; line: number; lines: string[] } | null = null;
  for (const [index, line] of text.split("\n").entries()) {
    const fence = /^ {0,3}(`{3,}|~{3,})\s*(.*)$/.exec(line);
    if (open === null && fence !== null)
      open = { fence: fence[1] ?? "", info: (fence[2] ?? "").trim(), line: index + 1, lines: [] };
    else if (open === null) prose.push({ line: index + 1, text: line });
    else if (isEnd(fence, open.fence)) {
      blocks.push({ file, line: open.line, info: open.info, text: open.lines.join("\n") });
      open = null;
    } else open.lines.push(line);
  }
  if (open !== null) throw new Error(`${file}:${open.line}: this block has no end`);
  const codes = prose.flatMap((it) =>
    [...it.text.matchAll(/(?<!`)`([^`]+)`(?!`)/g)].map(([, code = ""]) => ({ line: it.line, text: code })),
  );
  return { file, blocks, links: prose.flatMap(linksOf), anchors: anchorsOf(prose.map((it) => it.text)), codes, prose };
}

function isEnd(fence: RegExpExecArray | null, opening: string): boolean {
  const mark = fence?.[1] ?? "";
  return mark[0] === opening[0] && mark.length >= opening.length && fence?.[2] === "";
}

function linksOf({ line, text }: { line: number; text: string }): Link[] {
  const plain = text.replaceAll(/`[^`]*`/g, "``");
  return [...plain.matchAll(/\[[^\]]*\]\(([^)\s]+)\)/g)].map(([, target = ""]) => ({ line, target }));
}

/** GitHub's rule: lowercase, no punctuation except "-" and "_", spaces become "-", and duplicates get a number. */
function anchorsOf(lines: readonly string[]): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const line of lines) {
    const heading = /^#{1,6} (.*)$/.exec(line)?.[1];
    if (heading === undefined) continue;
    const plain = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\p{M} _-]/gu, "")
      .replaceAll(" ", "-");
    let anchor = plain;
    for (let count = 1; anchors.has(anchor); count += 1) anchor = `${plain}-${count}`;
    anchors.add(anchor);
  }
  return anchors;
}

/** The one YAML block of the documents that is marked with a word. */
export function markedYaml(mark: string): string {
  const found = readDocuments().flatMap(({ blocks }) => blocks.filter(({ info }) => info === `yaml ${mark}`));
  if (found.length !== 1) throw new Error(`${found.length} blocks say \`yaml ${mark}\``);
  return found[0]!.text;
}

/** The default Notification that the chart installs, with only its git host destinations. */
const installedDefault = `apiVersion: signalman.dev/v1alpha1
kind: ClusterNotification
metadata: { name: deployments }
spec:
  destinations:
    - { name: status, github: { commitStatus: {} } }
    - { name: pr, github: { pullRequestComment: {} } }`;

/** Adds to an override the default that it names in `overrides`: an example of its page, or the one of the install. */
export function withDefault<Example extends Block>(example: Example, all: readonly Block[]): Example {
  const [, name] = /^ {2}overrides: (.+)/m.exec(example.text) ?? [];
  const found = name && all.find((it) => it.file === example.file && it.text.includes(`metadata:\n  name: ${name}\n`));
  const text = found ? found.text : name === "deployments" && installedDefault;
  return text ? { ...example, text: `${text}\n---\n${example.text}` } : example;
}
