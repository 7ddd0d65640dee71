import { expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import type { EventType } from "../../notification/rule.ts";

/** The messages to a webhook that subscribes only to these events, as a commit is deployed, breaks twice, and is replaced. */
function received(...on: readonly EventType[]): string[] {
  const { look, answer, rule } = streamPlayer("webhook");
  rule(sampleRule("webhook", { events: new Set(on) }));
  const seen = [
    "a ready",
    "a failed",
    "a ready",
    "a failed",
    "b deploying",
    "b ready",
    "b failed",
    "b ready",
    "b failed",
  ] as const;
  return seen.flatMap((it) => {
    const [commit, phase] = it.split(" ") as [string, "deploying" | "ready" | "failed"];
    return look(sampleRollout(commit, phase)).map(({ stream, message }) => {
      answer(stream);
      return `${message.event} ${message.commit}`;
    });
  });
}

const degradations = ["GitRepoDegraded a", "GitRepoDegraded a", "GitRepoDegraded b", "GitRepoDegraded b"];

test("a webhook for failures only receives each one, without the recoveries between them", () => {
  expect(received("GitRepoFailed", "GitRepoDegraded")).toEqual(degradations);
  expect(received("GitRepoDegraded")).toEqual(degradations);
});

test("a commit that breaks after it was deployed does not cause GitRepoFailed", () => {
  expect(received("GitRepoFailed")).toEqual([]);
});
