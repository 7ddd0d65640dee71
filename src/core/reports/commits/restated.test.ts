import { listing } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { sampleClusters, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { limits } from "../../limits.ts";
import type { Send } from "../../delivery/stream/effect.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

/** The final number of failed clusters. */
function failedOn(failed: number) {
  const clusters = sampleClusters({ total: 400, ready: 0, failed, failedNames: ["c1"] });
  const failure = { kind: "cluster", message: "field is immutable", clusters: [] } as const;
  return sampleRollout("d", "failed", { clusters, failure, startedMs: 1_000_000 });
}

test.each(["commitStatus", "deployment", "pullRequestComment"] as const)(
  "%s under `every`: a failure that spreads during an outage pushes no outcome out of the queue",
  (type) => {
    const { look, answer, rule, state } = streamPlayer(type);
    rule(sampleRule(type, { order: "every" }));
    const refuse = (sends: readonly Send[]) => {
      for (const { stream } of sends) answer(stream, { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 });
    };
    look(sampleRollout("a", "ready"));
    refuse(look(sampleRollout("b", "failed")));
    refuse(look(sampleRollout("c", "ready")));
    for (let failed = 1; failed <= 300; failed += 1) refuse(look(failedOn(failed)));
    const [stream] = state().streams.values();
    expect(stream?.queue.map((it) => `${it.event} ${it.commit}`)).toEqual([
      "GitRepoFailed b",
      "GitRepoReady c",
      "GitRepoFailed d",
    ]);
  },
);

test("a failure that spreads edits the comments of a hundred pull requests once an hour", () => {
  const pullRequests = Array.from({ length: 100 }, (_, number) => {
    return { number: number + 1, title: "", url: "", headSha: "", mergeCommit: "" };
  });
  const knowledge: CommitGraph = { relation: () => "ahead", ...listing(() => pullRequests) };
  const { look, answer } = streamPlayer("pullRequestComment", knowledge);
  look(sampleRollout("a", "ready"));
  let rounds = 0;
  const inFlight: string[] = [];
  for (let minute = 1; minute <= 130; minute += 1) {
    // A hundred edits take two minutes.
    const arrived = minute % 2 === 0 ? inFlight.splice(0) : [];
    const sends = [...look(failedOn(minute)), ...arrived.flatMap((stream) => answer(stream))];
    rounds += sends.length;
    inFlight.push(...sends.map(({ stream }) => stream));
  }
  expect(rounds).toBe(3);
});

/** A failure spreads to more clusters, which recover while that message is in flight. */
function recoveredWhileSending() {
  const player = streamPlayer("commitStatus");
  player.look(sampleRollout("a", "ready"));
  for (const { stream } of player.look(failedOn(1))) player.answer(stream);
  player.wait(limits.giveUpMs);
  const [spread] = player.look(failedOn(2));
  expect(player.look(failedOn(1))).toEqual([]);
  return { ...player, stream: spread?.stream ?? "" };
}

test("a text that is outdated when it is delivered causes a new evaluation without any other change", () => {
  const { answer, stream, state } = recoveredWhileSending();
  answer(stream);
  expect(state().toEvaluate.size).toBe(1);
});

type Player = ReturnType<typeof recoveredWhileSending>;
test.each([
  ["its answer was lost", ({ answer, stream }: Player) => answer(stream, { kind: "unknown", reason: "reset" })],
  ["its process was killed", ({ crash }: Player) => crash()],
])("an outdated text that may have arrived is corrected: %s", (_, lose) => {
  const player = recoveredWhileSending();
  lose(player);
  player.wait(limits.giveUpMs);
  expect(player.look(failedOn(1)).map(({ message }) => message.rollout.clusters.failed)).toEqual([1]);
});
