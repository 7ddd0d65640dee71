import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { markedYaml, readDocuments, root } from "../docs/markdown.ts";

/** Prepares a folder as "With kubectl" describes for a user without a clone. It is removed when the test ends. */
export function saveOwnOverlay(text = markedYaml("overlay")): string {
  const folder = mkdtempSync(join(tmpdir(), "signalman-overlay-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["deploy", "overlays"]) cpSync(join(root, name), join(folder, name), { recursive: true });
  mkdirSync(join(folder, "overlays/mine"));
  writeFileSync(join(folder, "overlays/mine/kustomization.yaml"), text);
  return folder;
}

/** The one command of install.md, in a block or inline, that starts with `start`. */
export function findCommand(start: string): string {
  const { blocks, codes } = readDocuments().find((it) => it.file === "docs/reference/install.md")!;
  const found = [...blocks, ...codes].filter((it) => it.text.startsWith(start));
  if (found.length !== 1) throw new Error(`install.md has ${found.length} commands that start with "${start}"`);
  return found[0]!.text;
}
