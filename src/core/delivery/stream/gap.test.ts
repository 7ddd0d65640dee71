import { listing } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

const names = Array.from({ length: 90 }, (_, index) => `c${String(index).padStart(2, "0")}`);

/** Commits are named in their order, and each but the first merged a pull request of its own. */
const line: CommitGraph = {
  relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
  ...listing((base, head) =>
    names.flatMap((sha, number) =>
      number > 0 && sha > base && sha <= head ? [{ number, mergeCommit: sha, headSha: sha, title: "", url: "" }] : [],
    ),
  ),
};
const events = new Set(["GitRepoDeploying", "GitRepoReady"] as const);

test("after an overflow, the next message continues from the last delivered one, and no pull request is lost", () => {
  const { look, answer, rule } = streamPlayer("webhook", line);
  rule(sampleRule("webhook", { order: "every", events }));
  let sent = names.flatMap((commit) => [...look(sampleRollout(commit, "deploying")), ...look(sampleRollout(commit, "ready"))]);
  const got: Message[] = [];
  for (let [send] = sent; send !== undefined; [send] = sent) {
    got.push(send.message);
    sent = answer(send.stream);
  }
  expect(got.length).toBeLessThan(names.length);
  for (const [index, { commit, previousCommit, relation }] of got.entries()) {
    expect(previousCommit).toBe(got[index - 1]?.commit ?? "");
    if (index > 0) expect(relation).toBe(line.relation(previousCommit, commit));
  }
  const named = got.flatMap((it) => it.pullRequests.map(({ number }) => number));
  expect(named).toEqual(names.map((_, number) => number).slice(1));
});

test("an abandoned message does not count as reported", () => {
  const { look, answer, rule, wait } = streamPlayer("webhook", line);
  rule(sampleRule("webhook", { order: "every", events }));
  for (const { stream } of look(sampleRollout("c00", "ready"))) answer(stream);
  const [first] = look(sampleRollout("c01", "ready"));
  look(sampleRollout("c02", "ready"));
  wait(limits.giveUpMs);
  const [next] = answer(first?.stream ?? "", { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 });
  expect(next?.message).toMatchObject({ commit: "c02", previousCommit: "c00", relation: "ahead" });
  expect(next?.message.pullRequests.map(({ number }) => number)).toEqual([1, 2]);
});

test("after an abandoned success, a failure names only later pull requests, and the next success names all", () => {
  const { look, answer, rule, wait } = streamPlayer("webhook", line);
  rule(sampleRule("webhook", { order: "every" }));
  for (const { stream } of look(sampleRollout("c00", "ready"))) answer(stream);
  const [first] = look(sampleRollout("c01", "ready"));
  for (const [commit, phase] of [
    ["c02", "failed"],
    ["c03", "ready"],
  ] as const)
    look(sampleRollout(commit, phase));
  wait(limits.giveUpMs);
  const stream = first?.stream ?? "";
  const reported = [...answer(stream, { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 }), ...answer(stream)];
  expect(reported.map(({ message }) => [message.event, ...message.pullRequests.map(({ number }) => number)])).toEqual([
    ["GitRepoFailed", 2],
    ["GitRepoReady", 1, 2, 3],
  ]);
});
