import { expect, test } from "vitest";
import { sampleRule } from "../../../test/support/samples/rollout.ts";
import { ShopStory } from "../../../test/support/samples/shop-story.ts";
import { storeMessage } from "../delivery/storage/stored-message.ts";
import { updateHistory } from "./update-history.ts";
import type { StoredHistory } from "./stored-history.ts";

const rule = sampleRule("history");
const begin = () => new ShopStory({ spec: { destinations: [{ name: "history", history: {} }] } });

function historyOf({ delivered }: ShopStory) {
  return delivered.reduce<StoredHistory | null>(
    (kept, message) => updateHistory(kept, { message, rule, writer: "" }) ?? kept,
    null,
  )?.history;
}

test("a label is written without a commit, once, and so is its removal", () => {
  const story = begin();
  const before = story.told.length;
  story.shown = { labels: { "signalman.dev/app": "store", "signalman.dev/stage-order": "2", team: "a" } };
  story.pass(60_000);
  expect([historyOf(story)?.labels, story.told.length - before]).toEqual([{ app: "store", order: 2 }, 1]);
  story.shown = { labels: { team: "b" } };
  story.pass(60_000);
  expect([historyOf(story)?.labels, historyOf(story)?.rollouts.length]).toEqual([undefined, 1]);
});

test("the clusters are in the history and not in a Delivery, and neither a restart nor a flapping cluster costs a write", () => {
  const story = begin();
  expect(historyOf(story)?.clusters).toEqual([{ name: "c0" }, { name: "c1" }]);
  expect(JSON.stringify(story.delivered.map(storeMessage))).not.toContain('"c1"');
  story.pass(3_700_000);
  const before = story.told.length;
  story.restart();
  for (const stage of ["applied", "ready", "applied", "ready"] as const) {
    story.deployment("c1", {}, stage);
    story.pass(45_000);
  }
  expect(story.told.length).toBe(before);
});

test("a cluster that has left the target is removed", () => {
  const story = begin();
  story.remove("BundleDeployment", "shop-c1");
  story.bundle({ desiredReady: 1 });
  story.pass(120_000);
  expect(historyOf(story)?.clusters).toEqual([{ name: "c0" }]);
});
