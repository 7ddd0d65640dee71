import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { recordIntent } from "../../../src/core/delivery/storage/intent.ts";
import { applyReceivedMessage } from "../../../src/core/delivery/stream/received.ts";
import { type StreamState, newStream } from "../../../src/core/delivery/stream/stream.ts";
import { listPossiblePositions } from "../../../src/core/delivery/stream/receiver-position.ts";
import { admitCommit } from "../../../src/core/git/admit.ts";
import { AncestryCache } from "../../../src/core/git/ancestry-cache.ts";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { randomHistories } from "./random-history.ts";

/** A commit that Fleet shows, and the outcome if it is sent. `refused`: it did not arrive, but the sender may not detect that. */
const show = fc.record({
  position: fc.nat(),
  isWanted: fc.boolean(),
  outcome: fc.constantFrom("delivered", "unknown", "refused"),
});
type Show = typeof show extends fc.Arbitrary<infer T> ? T : never;

/** A message that the receiver may have received. The reference model keeps all of them, in sending order. */
interface Sent {
  readonly commit: string;
  readonly relation: string;
}

type Cursor = (stream: StreamState) => ReturnType<typeof listPossiblePositions>;

function play(history: readonly CommitNode[], shows: readonly Show[], cursor: Cursor): readonly Sent[] {
  const commits = new AncestryCache();
  commits.add(history);
  const identity = { gitRepoNamespace: "fleet-default", gitRepoName: "shop", target: "", subject: "" };
  const notification = { kind: "Notification", namespace: "fleet-default", name: "n" } as const;
  const stream = Object.assign(newStream({ notification, destination: "hook", ...identity }), { destinationType: "webhook" });
  const sent: Sent[] = [];
  for (const { position, isWanted, outcome } of shows) {
    const commit = history[position % history.length]?.sha ?? "";
    const candidate = { commit, wanted: isWanted };
    const told = admitCommit(
      { seen: cursor(stream), candidate },
      (base) => commits.findRelation({ base, head: commit }) ?? "unknownYet",
    );
    if (told.kind !== "admit") continue;
    const message = {
      ...createSampleMessage("GitRepoReady"),
      commit,
      epoch: told.epoch,
      rolledBackFrom: told.relation === "behind" ? told.base : "",
    };
    recordIntent(stream, message);
    if (outcome === "delivered") Object.assign(stream, applyReceivedMessage(stream, message));
    sent.push({ commit, relation: told.relation });
  }
  return sent;
}

/** Messages that claim to be at least as new as all earlier ones, although a possibly delivered message contradicts it. */
function lies(history: readonly CommitNode[], sent: readonly Sent[]): readonly Sent[] {
  const commits = new AncestryCache();
  commits.add(history);
  let since: Sent[] = [];
  return sent.filter((it) => {
    if (it.relation === "behind" || it.relation === "diverged") since = [];
    const isLie = since.some(
      ({ commit }) => !["same", "ahead"].includes(commits.findRelation({ base: commit, head: it.commit }) ?? ""),
    );
    since.push(it);
    return isLie;
  });
}

const shows = fc.array(show, { minLength: 2, maxLength: 25 });

describe("the order of a stream, on random histories and outcomes", () => {
  test("a commit is reported as newer only if it descends from every commit that may have arrived", () => {
    const property = fc.property(randomHistories, shows, (history, shown) => {
      expect(lies(history, play(history, shown, listPossiblePositions))).toEqual([]);
    });
    fc.assert(property, { numRuns: 500 });
  });

  test("counter-test: comparing with only the acknowledged position breaks the order", () => {
    const acknowledged: Cursor = (stream) => (stream.acknowledged === null ? [] : [stream.acknowledged]);
    const isFound = fc
      .sample(fc.tuple(randomHistories, shows), { numRuns: 500, seed: 1 })
      .some(([history, shown]) => lies(history, play(history, shown, acknowledged)).length > 0);
    expect(isFound).toBe(true);
  });
});
