import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { listRewritableCommits } from "../../src/core/delivery/stream/journal.ts";
import type { LegacyJournalFields } from "../../src/core/delivery/storage/stored-journal.ts";
import { restoreStream, storeStream } from "../../src/core/delivery/storage/stored-stream.ts";
import type { StreamState } from "../../src/core/delivery/stream/stream.ts";
import { restoreMemory } from "../../src/core/verdict/tracking/stored-memory.ts";

const folder = join(import.meta.dirname, "stored");
const files = readdirSync(folder).filter((it) => it.endsWith(".jsonl"));

/**
 * The fields that must survive an upgrade. Otherwise a message is lost, repeated under another id, or sent again as a new update.
 */
const survives = ({ identity, sequence, queue, possible, acknowledged, deployedCommit, gate }: StreamState) => ({
  identity,
  sequence,
  queue: queue.map(({ id, sequence: place, event, commit }) => [id, place, event, commit]),
  possible,
  acknowledged,
  deployedCommit,
  gate,
});

const textsOf = (file: string) => readFileSync(join(folder, file), "utf8").trimEnd().split("\n");

test.each(files)("every stream stored by %s is read and keeps its position", (file) => {
  const texts = textsOf(file);
  expect(texts.length).toBeGreaterThan(30);
  for (const text of texts) {
    const restored = restoreStream(text);
    const stored = JSON.parse(text) as StreamState & { deployed: string };
    expect(restored && survives(restored), text).toEqual(survives({ ...stored, deployedCommit: stored.deployed }));
  }
});

/** A Fleet error may contain a secret, so its text is processed again when it is read. It must not be dropped. */
function withErrorsAsFlags(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value, (name, it: unknown) => (name === "message" ? it !== "" : it)));
}

describe("the fields that 0.1.0 stored instead of the journal", () => {
  const texts = textsOf("0.1.0.jsonl");
  const stored = texts.map((text) => JSON.parse(text) as LegacyJournalFields & Record<string, unknown>);
  const rewritten = texts.flatMap((text) => {
    const stream = restoreStream(text);
    return stream === null ? [] : [JSON.parse(storeStream(stream)) as Record<string, unknown>];
  });

  test("the running and the replaced commits are read from them", () => {
    expect(stored.flatMap((it) => it.replaced).length).toBeGreaterThan(20);
    stored.forEach(({ replaced, runs, readyAttempt }, index) => {
      const journal = restoreStream(texts[index]!)!.journal;
      expect(listRewritableCommits(journal)).toEqual(expect.arrayContaining(replaced.map((it) => it.commit)));
      expect(journal).toMatchObject({ runs, attempt: readyAttempt });
    });
  });

  test.each(["deployed", "unheard", "rollout", "queue", "unanswered"])(
    "%s is written as it was read, under its stored names",
    (field) => {
      expect(withErrorsAsFlags(rewritten.map((it) => it[field]))).toEqual(withErrorsAsFlags(stored.map((it) => it[field])));
    },
  );
});

test.each(files)("every rollout that %s stored is read, with its deadlines", (file) => {
  const texts = textsOf(file).flatMap((it) => restoreStream(it)?.rolloutMemory.split("\n").filter(Boolean) ?? []);
  expect(texts.length).toBeGreaterThan(3);
  for (const text of texts) {
    const { key, startedMs, changed, held, troubles } = JSON.parse(text) as Record<string, unknown>;
    const { objects } = JSON.parse(text) as { objects?: { rows: readonly string[]; everywhere?: true } };
    const memory = restoreMemory(text);
    const isChangedEverywhere = objects === undefined ? changed : objects.everywhere === true;
    expect(memory).toMatchObject({ key, startedMs, isChangedEverywhere, hasMetRule: held });
    expect([...(memory?.restored.assignments.keys() ?? [])].join("")).toBe(
      (objects?.rows ?? []).map((it) => it.split(",")[0]).join(""),
    );
    for (const [uid, [brokenMs, errorMs]] of Object.entries(troubles as Record<string, (number | null)[]>))
      expect(memory?.restored.legacyProblems.get(uid)).toMatchObject({ brokenMs, errorMs: errorMs ?? Infinity });
  }
});
