import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "./markdown.ts";

const textsOf = (...patterns: string[]) => globSync(patterns, { cwd: root }).map((it) => readFileSync(join(root, it), "utf8"));
const pages = textsOf("README.md", "docs/**/*.{md,yaml}").join("\n");

test("pages run and install only the reader's own copy, at this version", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
  const sources = [...pages.matchAll(/(?:uses: |git(?:\+|::)https:\/\/github\.com\/)([\w-]+)\/signalman([^\s`]*)/g)];
  const pinned = sources.map(([, owner, rest = ""]) => `${owner} ${rest.split(/[@#=]/)[1]}`);
  expect(new Set(pinned)).toEqual(new Set([`YOUR-ORG v${version}`]));
});
