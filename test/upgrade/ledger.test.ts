import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { syncLedger } from "../../src/core/reports/changes/sync-ledger.ts";
import { hasLedgerUpdates } from "../../src/core/reports/changes/pull-request-updates.ts";
import { restoreStream, storeStream } from "../../src/core/delivery/storage/stored-stream.ts";
import { observeRollout } from "../../src/core/delivery/stream/observe-rollout.ts";
import { seenCommitsMax } from "../../src/core/delivery/stream/journal.ts";
import { listAffectedPullRequests } from "../../src/core/message/pull-request-view.ts";
import type { Rollout } from "../../src/core/verdict/rollout.ts";
import { listing } from "../support/samples/landings.ts";
import { sampleRollout, sampleRule } from "../support/samples/rollout.ts";

// Build 4 of 0.1.0 has no ledger. These tests take the streams that it stored to their first outcome after the upgrade.

const texts = readFileSync(join(import.meta.dirname, "stored/0.1.0-18933d9.jsonl"), "utf8")
  .trimEnd()
  .split("\n");
const stored = texts.map((text) => ({ before: JSON.parse(text), stream: restoreStream(text)! }));
const comments = stored.filter(({ stream }) => stream.destinationType === "pullRequestComment" && stream.identity.subject === "");

/** Gives the stream its last reported commit, in `phase`. Each range has the pull request 999. */
function firstOutcome({ stream }: (typeof stored)[number], phase: Rollout["phase"]) {
  const [rule, now] = [sampleRule("pullRequestComment"), stream.lastSentMs + 1];
  const rollout = sampleRollout(stream.acknowledged!.commit, phase);
  const journal = observeRollout(stream.journal, rollout, { seenCommitsMax, now });
  const pullRequests = (_: string, head: string) => [{ number: 999, mergeCommit: head, headSha: "", title: "", url: "" }];
  const graph = { relation: () => "ahead" as const, ...listing(pullRequests) };
  const { ledger } = syncLedger({ stream, rule, rollout, journal, graph, now });
  const word = ledger.entries.find((it) => it.number === 999)?.state.status;
  return { word, isNews: hasLedgerUpdates({ rule, rollout, ledger, received: stream }) };
}

const told = (event: string) =>
  comments.filter(({ stream }) => stream.acknowledged?.event === event && stream.journal.commits.at(-1)?.shows === "ended");

test("a reported success is not reported again", () => {
  expect(told("GitRepoReady").length).toBeGreaterThan(0);
  for (const it of told("GitRepoReady")) expect(firstOutcome(it, "ready").isNews).toBe(false);
});

test("a reported failure is not reported again, but its recovery during the upgrade is reported", () => {
  const failed = told("GitRepoFailed").filter(({ stream }) => stream.ledger.commit !== stream.acknowledged?.commit);
  expect(failed.length).toBeGreaterThan(0);
  for (const it of failed) {
    expect(firstOutcome(it, "failed")).toEqual({ word: "failed", isNews: false });
    expect(firstOutcome(it, "ready")).toEqual({ word: "deployed", isNews: true });
  }
});

test("reported pull requests keep a row, which is green only if they came with the last success", () => {
  const touched = comments.filter(({ before }) => before.touched?.length > 0 && before.queue.length === 0);
  expect(touched.length).toBeGreaterThan(0);
  for (const { before, stream } of touched) {
    const wordOf = (number: number) => (before.deployedRow?.owners?.includes(number) ? "deployed" : "unconfirmed");
    const { entries } = restoreStream(storeStream(stream))!.ledger;
    expect(entries.map((it) => [it.number, it.state.status, it.version])).toEqual(
      before.touched.map((it: number) => [it, wordOf(it), 0]),
    );
  }
});

test("the ledger begins before the changes that a cluster has missed", () => {
  const missed = stored.filter(({ before }) => before.missed?.[0]?.after && before.queue.length === 0);
  expect(missed.length).toBeGreaterThan(0);
  for (const { before, stream } of missed) expect(stream.ledger.commit).toBe(before.missed[0].after);
});

test("a queued message still reports the pull requests that it reverts", () => {
  const { before } = stored.find((it) => it.before.queue.length > 0)!;
  const pullRequest = { number: 999, mergeCommit: "b", headSha: "", title: "", url: "" };
  const queue = [{ ...before.queue[0], reverts: [{ commit: "b", by: "c", byName: "#2", pullRequest }] }];
  const [message] = restoreStream(JSON.stringify({ ...before, queue }))!.queue;
  expect(listAffectedPullRequests(message!).at(-1)).toMatchObject({ number: 999, state: { status: "reverted", by: ["#2"] } });
});

test.each(["0.1.0-6f65138.jsonl", "0.1.0-200a25b.jsonl"])(
  "the outcomes reported in %s are not reported again, even for changes that have since lost lines",
  (file) => {
    const lines = readFileSync(join(import.meta.dirname, "stored", file), "utf8")
      .trimEnd()
      .split("\n");
    const streams = lines
      .map((it) => restoreStream(it)!)
      .filter((it) => it.destinationType === "pullRequestComment" && it.acknowledged?.event === "GitRepoReady")
      .filter(
        ({ ledger, acknowledged, reportedVersion }) =>
          ledger.commit === acknowledged?.commit && ledger.version <= reportedVersion,
      )
      .filter(({ ledger }) => ledger.entries.length > 0 && ledger.entries.every((it) => it.state.offline === undefined));
    expect(streams.some(({ ledger }) => ledger.entries.some((it) => it.content !== "whole"))).toBe(true);
    for (const stream of streams) expect(firstOutcome({ before: {}, stream }, "ready").isNews).toBe(false);
  },
);
