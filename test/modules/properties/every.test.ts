import { listing } from "../../support/samples/landings.ts";
import fc from "fast-check";
import { expect, test } from "vitest";
import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import { AncestryCache } from "../../../src/core/git/ancestry-cache.ts";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import type { Message } from "../../../src/core/message/message.ts";
import type { RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import { sampleRollout, sampleRule } from "../../support/samples/rollout.ts";
import { streamPlayer } from "../../support/samples/stream-player.ts";
import { randomHistories } from "./random-history.ts";

/** A sequence of states that Fleet shows. `isUp`: the receiver is reachable at that step. */
const looks = fc.array(
  fc.record({
    place: fc.nat(),
    phase: fc.constantFrom<RolloutPhase>("deploying", "ready", "failed"),
    attempt: fc.nat(1),
    isUp: fc.boolean(),
  }),
  { minLength: 2, maxLength: 20 },
);
type Look = (typeof looks extends fc.Arbitrary<infer T> ? T : never)[number];

const events = new Set(["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"] as const);

/** Every commit merged a pull request of its own. */
function knowledgeOf(history: readonly CommitNode[]): CommitGraph {
  const commits = new AncestryCache();
  commits.add(history);
  const relation = (base: string, head: string) => commits.findRelation({ base, head }) ?? "unknownYet";
  const isIn = (sha: string, head: string) => head !== "" && ["same", "ahead"].includes(relation(sha, head));
  return {
    relation,
    ...listing((base, head) =>
      history.flatMap(({ sha }, number) =>
        isIn(sha, head) && !isIn(sha, base) ? [{ number: number + 1, mergeCommit: sha, headSha: sha, title: "", url: "" }] : [],
      ),
    ),
  };
}

/** All messages that a webhook under `every` eventually received. */
function receivedMessages(history: readonly CommitNode[], shown: readonly Look[]): readonly Message[] {
  const { look, answer, rule } = streamPlayer("webhook", knowledgeOf(history));
  rule(sampleRule("webhook", { order: "every", events }));
  const got: Message[] = [];
  let sent: ReturnType<typeof look> = [];
  const listen = () => {
    for (let [send] = sent; send !== undefined; [send] = sent) {
      got.push(send.message);
      sent = answer(send.stream);
    }
  };
  for (const { place, phase, attempt, isUp } of shown) {
    const commit = history[place % history.length]?.sha ?? "";
    const key = { gitRepoUid: "uid-shop", commit, generation: attempt, forceSyncGeneration: 0 };
    sent = [...sent, ...look(sampleRollout(commit, phase, { key, wanted: true }))];
    if (isUp) listen();
  }
  listen();
  return got;
}

test("under `every`, a receiver gets the same messages with or without outages", () => {
  const property = fc.property(randomHistories, looks, (history, shown) => {
    const always = shown.map((it) => ({ ...it, isUp: true }));
    expect(receivedMessages(history, shown)).toEqual(receivedMessages(history, always));
  });
  fc.assert(property, { numRuns: 300 });
});
