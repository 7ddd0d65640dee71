import { expect, test } from "vitest";
import { CorePlayer } from "../../../../test/support/samples/core-player.ts";
import { projectCluster } from "../../fleet/project-cluster.ts";
import type { CoreInput } from "../../step.ts";

const [pager, chat] = ["https://pager.example.com/", "https://chat.example.com/"];

function checkIn(name: string, lastSeenMs: number): CoreInput {
  const metadata = { uid: name, namespace: "fleet-default", name };
  const record = projectCluster({ metadata, status: { agent: { lastSeen: new Date(lastSeenMs).toISOString() } } })!;
  return { kind: "fleet", change: { kind: "put", record } };
}

function notification(targets: readonly object[] | undefined): CoreInput {
  const spec = { destinations: [{ name: "hook", webhook: { preset: "pagerduty", url: pager } }], targets };
  const metadata = { name: "all", namespace: "fleet-default" };
  const object = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec };
  return { kind: "notification", change: { kind: "put", object } };
}

test("the last resolve is not delegated to a cluster whose recovery is in flight to a chat", () => {
  const player = new CorePlayer(notification(undefined));
  player.rest(checkIn("c1", player.now), checkIn("c2", player.now));
  player.pass(3_600_000);
  const toChat = { name: "hook", webhook: { preset: "slack", url: chat } };
  player.rest(notification([{ name: "one", match: { clusterName: "c1" }, destinations: [toChat] }]));
  // The chat's response is delayed until c2 is back online.
  let inputs = [checkIn("c1", player.now)];
  for (const endMs = player.now + 120_000; player.sent.length < 2 && player.now < endMs; player.now += 1_000)
    inputs = player.turn(...inputs);
  player.rest(checkIn("c2", player.now));
  player.pass(120_000, ...inputs);
  expect(player.sent.map((it) => it.url)).toEqual([pager, chat, pager]);
});
