import { expect, test } from "vitest";
import { notification, workspace } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/support/samples/core-player.ts";
import { put } from "../../test/support/samples/rollout-inputs.ts";
import type { CoreInput } from "./step.ts";

const hook = { name: "hook", events: ["GitRepoAdded", "GitRepoRemoved"], webhook: { url: "https://hooks.example.com" } };
const object = notification([hook]);
const notified: CoreInput = {
  kind: "notification",
  change: { kind: "put", object: { ...object, spec: { ...object.spec, helmOps: {} } } },
};
const shop = {
  kind: "HelmOp",
  metadata: { name: "shop", namespace: workspace, creationTimestamp: "2026-11-23T12:00:00Z" },
  spec: { helm: { repo: "oci://registry.example.com/shop", version: "1.2.3" } },
};
const helmOp = put(shop, "op");

test("a process that may no longer read HelmOps does not treat them as deleted; one that may read them does", () => {
  const player = new CorePlayer(notified, ...helmOp);
  expect(player.sent).toHaveLength(1);
  player.restart(notified, { kind: "synced", seesHelmOps: false });
  expect(player.sent).toHaveLength(1);
  player.restart(notified);
  expect(player.sent).toHaveLength(2);
});
