import { expect, test } from "vitest";
import { sampleRollout } from "../../../../test/samples/rollout.ts";
import { streamPlayer } from "../../../../test/samples/stream-player.ts";
import type { RolloutPhase } from "../../rollout/rollout.ts";
import type { Knowledge } from "./knowledge.ts";

/** Commits are named in their order. */
const line: Knowledge = {
  relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
  pullRequests: () => [],
};

/** Tells a stream what Fleet shows, one after the other ("b ready"), each answered at once; returns the last message. */
function lastMessage(walk: readonly string[]) {
  const { look, answer } = streamPlayer("commitStatus", line);
  const messages = walk.flatMap((it, generation) => {
    const [commit = "", phase] = it.split(" ");
    const key = { gitRepoUid: "uid-shop", commit, generation, forceSyncGeneration: 0 };
    const sends = look(sampleRollout(commit, phase as RolloutPhase, { key, wanted: true }));
    for (const { stream } of sends) answer(stream);
    return sends.map(({ message }) => message);
  });
  return messages.at(-1);
}

test("what ran is called rolled back once the older commit runs, though that failed first and a newer one was on its way", () => {
  const last = lastMessage(["a deploying", "a ready", "b ready", "c failed", "a failed", "a ready"]);
  expect(last).toMatchObject({ event: "GitRepoRolledBack", commit: "c", rolledBackTo: "a" });
  expect(last?.fates).toEqual([{ commit: "b", fate: "rolledBack" }]);
});

test("only a commit of which something may have been told keeps what it shows while it is deployed", () => {
  const { look, answer, crash } = streamPlayer("commitStatus", line);
  for (const { stream } of look(sampleRollout("a", "deploying"))) answer(stream);
  const [first] = look(sampleRollout("b", "deploying"));
  expect(first?.message).toMatchObject({ commit: "b" });
  expect(first?.message).not.toHaveProperty("mayHaveOutcome");
  crash();
  const [next] = look(sampleRollout("b", "deploying"));
  expect(next?.message).toMatchObject({ commit: "b", mayHaveOutcome: true });
});

test("a commit keeps its outcome though the message that told it failed in a later part of it", () => {
  const { look, answer } = streamPlayer("commitStatus", line);
  for (const { stream } of look(sampleRollout("a", "deploying"))) answer(stream);
  for (const { stream } of look(sampleRollout("b", "ready")))
    answer(stream, { kind: "retry", reason: "502", notBeforeMs: 2_000_000, endpointUntilMs: 0 });
  look(sampleRollout("b", "deploying"));
  const [next] = Array.from({ length: 20 }, () => look(sampleRollout("b", "deploying"))).flat();
  expect(next?.message).toMatchObject({ event: "GitRepoDeploying", commit: "b", mayHaveOutcome: true });
});

test("what may have been told as deployed is called rolled back too, though its process was killed before it knew, and a newer one began", () => {
  const { look, answer, crash } = streamPlayer("commitStatus", line);
  const report = (commit: string, phase: RolloutPhase, generation: number) =>
    look(sampleRollout(commit, phase, { key: { gitRepoUid: "uid-shop", commit, generation, forceSyncGeneration: 0 } }));
  for (const { stream } of report("a", "deploying", 1)) answer(stream);
  for (const { stream } of report("a", "ready", 1)) answer(stream);
  expect(report("b", "ready", 2)).toMatchObject([{ message: { event: "GitRepoReady", commit: "b" } }]);
  crash();
  for (const { stream } of report("c", "deploying", 3)) answer(stream);
  for (const { stream } of report("a", "deploying", 4)) answer(stream);
  const [last] = report("a", "ready", 4);
  expect(last?.message).toMatchObject({ event: "GitRepoRolledBack", commit: "c", rolledBackTo: "a" });
  expect(last?.message.fates).toContainEqual({ commit: "b", fate: "rolledBack" });
});
