import { describe, expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { serializeCloudEvent } from "../../message/webhook/cloud-event.ts";
import { serializeEvent, buildTemplateContext } from "../../message/event-document.ts";
import type { RolloutPhase } from "../../verdict/rollout.ts";
import type { Send } from "./effect.ts";

const rollout = (commit: string, phase: RolloutPhase) =>
  sampleRollout(commit, phase, { gitRepo: sampleGitRepo({ commit, creationMs: Infinity }) });
const bodyOf = ({ message, stream }: Send) => serializeEvent(message, stream);

describe.each(["latest", "every"] as const)("a webhook with order: %s, whose installation gets a name", (order) => {
  function story() {
    const player = streamPlayer("webhook");
    const rule = sampleRule("webhook", { order });
    player.rule(rule);
    const send = (commit: string, phase: RolloutPhase): Send => {
      const [sent] = player.look(rollout(commit, phase));
      if (sent === undefined) throw new Error(`nothing was sent for ${commit}`);
      return sent;
    };
    const deliver = (commit: string, phase: RolloutPhase): Send => {
      const sent = send(commit, phase);
      player.answer(sent.stream);
      return sent;
    };
    const restartAs = (installation: string) => {
      player.wait(60_000);
      player.save();
      player.crash();
      player.rule({ ...rule, installation });
    };
    return { player, rule, send, deliver, restartAs };
  }

  test("continues its sequence under the new name", () => {
    const { deliver, restartAs } = story();
    const before = deliver("a", "ready");
    expect(bodyOf(before)).not.toContain("installation");
    expect(buildTemplateContext(before.message, before.stream)).toMatchObject({ installation: "", stream: before.stream });
    restartAs("prod");
    const after = deliver("b", "ready");
    const stream = `prod/${before.stream}`;
    expect(JSON.parse(bodyOf(after))).toMatchObject({
      stream,
      sequence: before.message.sequence + 1,
      data: { installation: "prod", previousCommit: "a" },
    });
    expect(JSON.parse(serializeCloudEvent(after.message, after.stream))).toMatchObject({ source: `/signalman/${stream}` });
  });

  test("repeats an unanswered message with the same id and bytes", () => {
    const { player, rule, send } = story();
    const first = send("a", "ready");
    player.crash();
    player.rule({ ...rule, installation: "prod" });
    const again = send("a", "ready");
    expect([again.message.id, bodyOf(again)]).toEqual([first.message.id, bodyOf(first)]);
  });

  test("resolves each failure under the name that it began with", () => {
    const { deliver, restartAs } = story();
    const told = [deliver("a", "failed")];
    restartAs("prod");
    told.push(deliver("b", "failed"), deliver("c", "ready"), deliver("d", "failed"));
    restartAs("prod-eu");
    told.push(deliver("e", "ready"), deliver("f", "failed"));
    expect(told.map(({ message }) => `${message.event} ${message.installation ?? "unnamed"}`)).toEqual([
      "GitRepoFailed unnamed",
      "GitRepoFailed unnamed",
      "GitRepoReady unnamed",
      "GitRepoFailed prod",
      "GitRepoReady prod",
      "GitRepoFailed prod-eu",
    ]);
  });
});

test("two installations give the same event different ids", () => {
  const ids = ["prod", "test"].map((installation) => {
    const { look, rule } = streamPlayer("webhook");
    rule({ ...sampleRule("webhook"), installation });
    return look(rollout("a", "ready"))[0]?.message.id;
  });
  expect(new Set(ids).size).toBe(2);
});
