import { expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import type { SendOutcome } from "./outcome.ts";

const limited: SendOutcome = { kind: "retry", reason: "429", notBeforeMs: 0, endpointUntilMs: 0 };
const gone: SendOutcome = { kind: "park", code: "Gone", reason: "410" };

test.each([
  ["webhook", limited],
  ["webhook", gone],
  ["commitStatus", limited],
] as const)("a failed %s (%j) is not retried before a message that was queued while it was in flight", (type, outcome) => {
  const { look, answer } = streamPlayer(type);
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  const [inFlight] = look(sampleRollout("a", "ready"));
  expect(look(sampleRollout("b", "failed"))).toEqual([]);
  answer(inFlight?.stream ?? "", outcome);
  const sent = look(sampleRollout("b", "failed"));
  expect(sent.map(({ message }) => `${message.event} ${message.commit}`)).toEqual(["GitRepoFailed b"]);
});

test("a message that waits when the order becomes `every` stays before later ones", () => {
  const { look, answer, rule } = streamPlayer("webhook");
  look(sampleRollout("a", "ready"));
  let sent = look(sampleRollout("b", "ready"));
  look(sampleRollout("c", "ready"));
  rule(sampleRule("webhook", { order: "every" }));
  look(sampleRollout("d", "ready"));
  const reported = [];
  for (let [send] = sent; send !== undefined; [send] = sent) {
    reported.push(send.message);
    sent = answer(send.stream);
  }
  const [first] = reported;
  expect(reported.map(({ commit, sequence }) => `${commit} +${sequence - (first?.sequence ?? 0)}`)).toEqual([
    "b +0",
    "c +1",
    "d +2",
  ]);
});
