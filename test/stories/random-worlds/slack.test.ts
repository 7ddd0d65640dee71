import { expect, test } from "vitest";
import { noSeams, type Seams } from "../../../simulator/simulation/seams.ts";
import { slackViolations } from "./slack-violations.ts";
import { playWithSlack, type SlackCall } from "./slack-world.ts";

test("under random faults, the Slack recipe leaves one message per commit, which never returns to an older state", async () => {
  const calls: SlackCall[] = [];
  for (let seed = 1; seed <= 40; seed += 1) {
    const played = await playWithSlack(seed);
    expect(slackViolations(played), `seed ${seed}`).toEqual([]);
    calls.push(...played.calls);
  }
  const kinds = calls.map((it) => `${it.kind}${it.isAnswered ? "" : " without an answer"}`);
  expect(kinds).toEqual(expect.arrayContaining(["post", "edit", "reply", "post without an answer", "edit without an answer"]));
});

test("finds edits that arrive in the wrong order", async () => {
  const { world, calls } = await playWithSlack(9);
  expect(slackViolations({ world, calls: calls.toReversed() })).toContainEqual(expect.stringMatching(/^an older state/));
});

test("finds a process that loses its threads at startup", async () => {
  const loaded: Seams["loaded"] = (documents) =>
    documents.map((it) => ({
      ...it,
      spec: { ...it.spec, streams: it.spec.streams.map((text) => text.replace('"thread":', '"lost":')) },
    }));
  expect(slackViolations(await playWithSlack(9, { ...noSeams, loaded }))).toContainEqual(
    expect.stringMatching(/^a second message/),
  );
});
