import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { readRecording } from "../../../../src/commands/replay/recording.ts";
import { Inventory } from "../../../../src/core/fleet/inventory.ts";
import { projectObject } from "../../../../src/core/fleet/project.ts";
import type { RecordChange } from "../../../../src/core/fleet/record.ts";
import { evaluateRollout } from "../../../../src/core/verdict/evaluate.ts";
import type { ReadyRule } from "../../../../src/core/verdict/ready-rule/ready-rule.ts";
import type { Rollout } from "../../../../src/core/verdict/rollout.ts";
import { newMemory } from "../../../../src/core/verdict/tracking/memory.ts";
import { updateMemory } from "../../../../src/core/verdict/tracking/track.ts";
import { RecordedTruth } from "../recorded-truth.ts";

const folder = resolve(import.meta.dirname, "../../../recordings");

/** A recording as changes of records, with its ground truth. It is read once and evaluated many times. */
export interface Judgeable {
  readonly name: string;
  readonly startedMs: number;
  readonly changes: readonly { readonly ms: number; readonly change: RecordChange }[];
  readonly truth: RecordedTruth;
  readonly gitRepo: string;
}

export async function readJudgeables(): Promise<readonly Judgeable[]> {
  const files = readdirSync(folder).filter((it) => it.endsWith(".jsonl.gz"));
  return await Promise.all(files.map(readJudgeable));
}

async function readJudgeable(file: string): Promise<Judgeable> {
  const path = resolve(folder, file);
  const { meta, startedMs, changes } = await readRecording(path);
  return {
    name: file.replace(".jsonl.gz", ""),
    startedMs,
    gitRepo: meta.gitrepo,
    truth: new RecordedTruth(path),
    changes: changes.flatMap(({ ms, type, object }) => {
      const record = projectObject(object);
      if (record === null) return [];
      const change: RecordChange =
        type === "DELETED" ? { kind: "remove", recordKind: record.kind, uid: record.uid } : { kind: "put", record };
      return [{ ms, change }];
    }),
  };
}

export interface Seen {
  readonly ms: number;
  readonly rollout: Rollout;
}

/** Evaluates a recording at each of its changes, and whenever time alone may change the verdict, until an hour after its end. */
export function judged(
  recording: Judgeable,
  { settleMs, rule }: { settleMs: number; rule?: ReadyRule },
  see: (seen: Seen) => void,
): void {
  const inventory = new Inventory();
  const memory = newMemory(rule);
  const timing = { settleMs, errorGraceMs: 180_000, notReadyDeadlineMs: 600_000 };
  let uid = "";
  let wakeAtMs = Infinity;
  const look = (nowMs: number) => {
    const view = inventory.view(uid);
    wakeAtMs = Infinity;
    if (view === null) return;
    updateMemory(memory, view, nowMs);
    const judgement = evaluateRollout({ view, memory, timing, modified: "failure" }, nowMs);
    wakeAtMs = Math.max(judgement.wakeAtMs, nowMs + 1);
    see({ ms: nowMs - recording.startedMs, rollout: judgement.rollout });
  };
  const wakeUntil = (endMs: number) => {
    for (let atMs = wakeAtMs; atMs < endMs; atMs = wakeAtMs) look(atMs);
  };
  for (const { ms, change } of recording.changes) {
    wakeUntil(recording.startedMs + ms);
    inventory.apply(change);
    if (change.kind === "put" && change.record.kind === "GitRepo" && change.record.name === recording.gitRepo)
      uid = change.record.uid;
    look(recording.startedMs + ms);
  }
  wakeUntil(recording.startedMs + (recording.changes.at(-1)?.ms ?? 0) + 3_600_000);
}

/** How many evaluations gave "ready" for a commit that was not running. */
export function falseWords(recording: Judgeable, options: { settleMs: number; rule?: ReadyRule }): number {
  let count = 0;
  judged(recording, options, ({ ms, rollout }) => {
    if (rollout.phase === "ready" && !recording.truth.isDeployed(rollout.key.commit, ms)) count += 1;
  });
  return count;
}

/** The moments at which the verdict became "ready" for a commit that was not running. Each would be a false report. */
export function falseSuccesses(recording: Judgeable, options: { settleMs: number; rule?: ReadyRule }): readonly number[] {
  const found: number[] = [];
  let said = "";
  judged(recording, options, ({ ms, rollout }) => {
    const ready = rollout.phase === "ready" ? rollout.key.commit : "";
    if (ready !== "" && ready !== said && !recording.truth.isDeployed(ready, ms)) found.push(ms);
    said = ready;
  });
  return found;
}
