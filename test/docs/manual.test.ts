import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "./markdown.ts";

const textsOf = (...patterns: string[]) => globSync(patterns, { cwd: root }).map((it) => readFileSync(join(root, it), "utf8"));
const pages = textsOf("README.md", "docs/**/*.{md,yaml}").join("\n");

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

test("the README installs with the commands that the first hour begins with", () => {
  const commandsOf = (file: string) => {
    const commands =
      textsOf(file)
        .join("")
        .match(/(?<=```sh\n)[^`]+/g) ?? [];
    return commands.filter((it) => !it.startsWith("npm "));
  };
  expect(commandsOf("README.md")).toEqual(commandsOf("docs/guide/first-hour.md").slice(0, 3));
});
