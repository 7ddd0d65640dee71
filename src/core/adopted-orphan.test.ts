import { expect, test } from "vitest";
import { cluster, notification, shaOf } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../test/support/samples/rollout-inputs.ts";
import type { CoreInput } from "./step.ts";

test("a deleted GitRepo's stream that a previous Lease holder stored late is deleted like any other orphan", () => {
  const object = notification([{ name: "hook", webhook: { url: "https://hooks.example.com" } }], "failure");
  const notified: CoreInput = { kind: "notification", change: { kind: "put", object } };
  const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://git.example.com/acme/shop.git", clusters: ["c0"] };
  const former = new CorePlayer(notified, ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"), ...modifiedRollout(rollout));
  const [saved] = former.documents.values();
  if (saved === undefined) throw new Error("the former holder has stored nothing");
  const next = new CorePlayer(notified, { kind: "loaded", documents: [saved] });
  expect(next.state.delivery.streams.size).toBe(0);
  const streams = saved.spec.streams.map((it) => it.replace(/"revision":\d+/, '"revision":99'));
  next.rest({ ...saved, kind: "saveConflicted", stored: { ...saved, spec: { ...saved.spec, streams } } });
  expect(next.state.delivery.streams.size).toBe(0);
});
