import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { attachRule } from "../../core/delivery/stream/attachment.ts";
import { markOrphaned } from "../../core/delivery/stream/orphan-state.ts";
import { openStream } from "../../core/delivery/stream/state.ts";
import { allowAnyRepository } from "../../core/notification/resolving/repository-policy.ts";
import { newCoreState } from "../../core/state/core-state.ts";
import { sampleRule } from "../../../test/support/samples/rollout.ts";
import { sweepHistories } from "./sweep-histories.ts";

test("sweeps each hour, and within half a minute after a history has lost its stream", async () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const rule = sampleRule("history");
  const stream = openStream(state.delivery, { ...rule, gitRepoNamespace: "team", gitRepoName: "shop", subject: "" });
  attachRule(stream, rule);
  const clock = new VirtualClock(0);
  const stopping = new AbortController();
  const sweeps: string[] = [];
  const store: Parameters<typeof sweepHistories>[0]["store"] = {
    sweep: async ({ hasWriter, now }) => void sweeps.push(`${now / 1_000} ${hasWriter({ namespace: "team", name: "shop" })}`),
  };
  const ended = sweepHistories({ store, state, clock, log: { warn: () => {} } }, stopping.signal);
  const passTo = async (seconds: number) => {
    while (clock.nextMs() <= seconds * 1_000 && clock.moveTo(clock.nextMs())) await nextTurn();
  };
  await passTo(3_700);
  markOrphaned(stream, "unreported", clock.now());
  await passTo(3_800);
  stopping.abort();
  await ended;
  expect(sweeps).toEqual(["30 true", "3630 true", "3720 false"]);
});
