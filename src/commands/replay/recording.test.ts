import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type Recording, readRecording } from "./recording.ts";

async function read(text: string): Promise<Recording> {
  const folder = await mkdtemp(join(tmpdir(), "recording-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "a.jsonl"), text);
  return await readRecording(join(folder, "a.jsonl"));
}

test("a byte order mark, CRLF, blank lines and lines that are not changes make no difference", async () => {
  const change = { ms: 1, type: "ADDED", object: {} };
  const { changes } = await read(`\uFEFF{"meta":{}}\r\n\r\nnull\r\n7\r\n${JSON.stringify(change)}\r\n`);
  expect(changes).toEqual([change]);
});

test.each([
  ['{"meta":{}}\n\n\n{"ms":', "a.jsonl:4: not JSON"],
  ["\nnull", "a.jsonl:2: not a recording"],
  ["", "a.jsonl:1: not a recording"],
])("the error about %j names the line as an editor counts it", async (text, message) => {
  await expect(read(text)).rejects.toThrow(message);
});
