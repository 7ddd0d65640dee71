import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { overview } from "../../src/settings/settings-help.ts";
import { readDocuments, root } from "./markdown.ts";

const textsOf = (...patterns: string[]) => globSync(patterns, { cwd: root }).map((it) => readFileSync(join(root, it), "utf8"));
const pages = textsOf("README.md", "docs/**/*.{md,yaml}").join("\n");

/** The files whose text matches, wherever its lines are broken. */
function filesWith(words: RegExp, ...patterns: string[]): string[] {
  const files = globSync(patterns, { cwd: root }).toSorted();
  return files.filter((it) => words.test(textsOf(it).join("").replaceAll(/\s+/g, " ")));
}

test("the manual has at most 70,400 words", () => {
  expect(textsOf("docs/**/*.md").join("").split(/\s+/).length).toBeLessThanOrEqual(70_400);
});

test("the promises have at most 1,500 words", () => {
  expect(textsOf("docs/guarantees.md").join("").split(/\s+/).length).toBeLessThanOrEqual(1_500);
});

test("pages give figures for how long something lasts", () => {
  expect(pages.match(/(?:some|a\s+few|several)\s+(?:days|hours|minutes|time)\b|for\s+a\s+time\b/g)).toBeNull();
});

test("pages run and install only the reader's own copy, at this version", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
  const sources = [...pages.matchAll(/(?:uses: |git(?:\+|::)https:\/\/github\.com\/)([\w-]+)\/signalman([^\s`]*)/g)];
  const pinned = sources.map(([, owner, rest = ""]) => `${owner} ${rest.split(/[@#=]/)[1]}`);
  expect(new Set(pinned)).toEqual(new Set([`YOUR-ORG v${version}`]));
});

test("the install stands only in the README, and the first hour goes on from it", () => {
  expect(filesWith(/docker build|bin\/signalman setup --/, "README.md", "docs/**/*.md")).toEqual(["README.md"]);
  expect(textsOf("docs/guide/first-hour.md").join("")).toContain("README.md#install");
});

test("one page explains the label of Secrets, and only the commands of a first setup repeat it", () => {
  expect(filesWith(/signalman\.dev\/secret/, "README.md", "docs/guide/*.md")).toEqual([
    "docs/guide/first-hour.md",
    "docs/guide/other-hosts.md",
    "docs/guide/security.md",
  ]);
});

const forUsers = [
  ...textsOf("README.md", "docs/{README,guarantees}.md", "docs/guide/*.md", "docs/reference/{guarantees-in-detail,settings}.md"),
  overview(),
].join("\n");

test.each([
  ["subcommand", /\bverbs?\b/gi],
  ["offline", /\baway\b/gi],
  ["fix", /\bmend(?:s|ed)?\b/gi],
  ["private CA", /(?<!--certificate-)\bauthorit(?:y|ies)\b/gi],
  ["soak time", /gate's\s+time|healthy\s+time/gi],
])("the guide and the help say %s, which is what operators search for", (word, other) => {
  expect(forUsers).toContain(word);
  expect(forUsers.match(other)).toBeNull();
});

test("only the pages about upgrading speak of earlier versions", () => {
  const mention = /earlier (?:version|release)|upgrade from|\b0\.1\.0 (?:could|to)\b/i;
  const files = filesWith(mention, "README.md", "docs/{.,guide,reference}/*.md", "deploy/chart/templates/NOTES.txt");
  expect(files).toEqual(["docs/guide/upgrading.md", "docs/reference/upgrading-from-0.1.md"]);
});

test("the guide names 0.1.0 only to link to its page", () => {
  const paragraphs = textsOf("docs/guide/*.md").flatMap((it) => it.split("\n\n"));
  expect(paragraphs.filter((it) => it.includes("0.1.0"))).toEqual([expect.stringContaining("upgrading-from-0.1.md")]);
});

test("every install of the guide uses the recommended settings, and none of their single values", () => {
  const installs = forUsers.match(/^helm upgrade --install[^`]+/gm) ?? [];
  expect(installs).toHaveLength(3);
  expect(installs.filter((it) => !it.includes("--set recommended=byApp") || /clusterNotification|secrets\./.test(it))).toEqual(
    [],
  );
});

test("install.md has the chart's recommended settings", () => {
  const rows = [
    ...textsOf("docs/reference/install.md")
      .join("")
      .matchAll(/^\| `(.+?)` \| `(.+?)` \| `(.+?)` \|/gm),
  ];
  const told = rows.map(
    ([, name, recommended, otherwise]) => `${name}: { recommended: ${recommended}, otherwise: ${otherwise} }`,
  );
  expect(told).toEqual(textsOf("deploy/chart/files/auto-values.yaml").join("").match(/^\w.*/gm));
});

test("the guide begins with apps and presets", () => {
  const listed = textsOf("docs/README.md")
    .join("")
    .match(/(?<=\(guide\/)[\w-]+/g);
  expect(listed?.slice(0, 4)).toEqual(["demo", "first-hour", "monorepo", "chat-and-paging"]);
});

test.each(["chat-and-paging", "edge-fleet", "workloads"])("%s.md tells a chat of rollouts by app events", (name) => {
  const text = textsOf(`docs/guide/${name}.md`).join("");
  expect(text).toContain("`AppWaiting`");
  expect(text.match(/GitRepo(?:`|Deploying|Waiting|Ready|Failed|Degraded)/g)).toBeNull();
});

/** The words of these pages come from the source, or name what is in it. */
const aboutSource = /\/(?:events|notification|settings|performance|architecture|code-map)\.md$/;
const writtenPages = readDocuments().filter(({ file }) => !aboutSource.test(file));

test.each([
  ["the GitHub App", /^(?:README|docs)/, /(?<!GitHub |`)\bApp\b/g],
  ["app events", /^(?:README|docs)/, /App`? events?/g],
  ["stage", /^(?:README|docs\/(?!internals))/, /\b(?:a|and|each|no|one|or|that|the) \[?targets?\b/gi],
  ["held back only of a rolloutStrategy", /^docs\/(?!guide\/(?:stages|red))/, /(?<!")\bh[eo]lds? back(?! behind)/gi],
  [
    "rollback, Delivery and other plain words",
    /^docs\/internals/,
    /step back|leftover|fingerprint|app's holder|\bties\b|\b(?:a|each) part\b/gi,
  ],
])("the pages say %s", (_, files, other) => {
  const found = writtenPages.flatMap(({ file, prose }) => {
    const text = files.test(file) ? prose.map((it) => it.text.trim()).join(" ") : "";
    return (text.match(other) ?? []).map((it) => `${file}: ${it}`);
  });
  expect(found).toEqual([]);
});
