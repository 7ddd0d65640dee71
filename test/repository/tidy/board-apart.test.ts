import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";

/** Every file and package that a command may import, statically or dynamically. */
function loadedBy(command: string): readonly string[] {
  const loaded = new Set([join("src/commands", command)]);
  for (const file of loaded) {
    if (!file.endsWith(".ts")) continue;
    const text = readFileSync(join(import.meta.dirname, "../../..", file), "utf8");
    for (const [, source = ""] of text.matchAll(/(?:\bfrom |import\()"([^"]+)"/g))
      loaded.add(source.startsWith(".") ? join(dirname(file), source) : source);
  }
  return [...loaded];
}

test("run loads nothing of the board", () => {
  const isOfBoard = (it: string) => /commands\/board|^(preact|d3-|rolldown)/.test(it);
  expect(loadedBy("run.ts").filter(isOfBoard)).toEqual([]);
  expect(loadedBy("board.ts").filter(isOfBoard)).toContain("rolldown");
});
