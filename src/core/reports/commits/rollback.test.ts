import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { sampleRollout } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import type { RolloutPhase } from "../../verdict/rollout.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

/** Commits are named in their order. */
const line: CommitGraph = {
  relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
  ...withoutLandings,
};

/** Runs rollouts ("b ready") in order and delivers each message immediately. Returns the last message. */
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

test("a deployed commit is rolled back once the older one runs, even after failures of that and of a newer one", () => {
  const last = lastMessage(["a deploying", "a ready", "b ready", "c failed", "a failed", "a ready"]);
  expect(last).toMatchObject({ event: "GitRepoRolledBack", commit: "c", rolledBackTo: "a" });
  expect(last?.commitResults).toEqual([{ commit: "b", result: "rolledBack" }]);
});

test("`mayHaveOutcome` is set only if a message about the commit may have arrived before", () => {
  const { look, answer, crash } = streamPlayer("commitStatus", line);
  for (const { stream } of look(sampleRollout("a", "deploying"))) answer(stream);
  const [first] = look(sampleRollout("b", "deploying"));
  expect(first?.message).toMatchObject({ commit: "b" });
  expect(first?.message).not.toHaveProperty("mayHaveOutcome");
  crash();
  const [next] = look(sampleRollout("b", "deploying"));
  expect(next?.message).toMatchObject({ commit: "b", mayHaveOutcome: true });
});

test("a commit keeps its outcome even if a later write of the same message failed", () => {
  const { look, answer } = streamPlayer("commitStatus", line);
  for (const { stream } of look(sampleRollout("a", "deploying"))) answer(stream);
  for (const { stream } of look(sampleRollout("b", "ready")))
    answer(stream, { kind: "retry", reason: "502", notBeforeMs: 2_000_000, endpointUntilMs: 0 });
  look(sampleRollout("b", "deploying"));
  const [next] = Array.from({ length: 20 }, () => look(sampleRollout("b", "deploying"))).flat();
  expect(next?.message).toMatchObject({ event: "GitRepoDeploying", commit: "b", mayHaveOutcome: true });
});

test("a commit whose success was in flight at a crash is rolled back too, even after a newer one began", () => {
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
  expect(last?.message.commitResults).toContainEqual({ commit: "b", result: "rolledBack" });
});
