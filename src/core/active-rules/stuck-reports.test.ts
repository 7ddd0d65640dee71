import { expect, test } from "vitest";
import { notification, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout } from "../../../test/support/samples/rollout-inputs.ts";

const object = notification([{ name: "hook", webhook: { url: "https://hooks.example.com" } }]);
const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://git.example.com/acme/shop.git", clusters: ["c0"] };

const hindrances: Readonly<Record<string, Partial<CorePlayer>>> = {
  storage: { refusal: "the quota is used up" },
  receiver: { outcome: { kind: "retry", reason: "HTTP 503", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" } },
};

test.each([
  ["storage", "waiting until its Delivery is written"],
  ["receiver", "HTTP 503"],
])("a report that waits for the %s is stuck after two minutes, until it is sent", (cause, reason) => {
  const player = new CorePlayer({ kind: "notification", change: { kind: "put", object } }, ...modifiedRollout(rollout));
  const stuck = () => [...player.state.delivery.streams.values()].flatMap((it) => it.stuck ?? []);
  Object.assign(player, hindrances[cause]);
  const ignoring = { ...object, spec: { ...object.spec, modified: "ignore" } };
  player.pass(110_000, { kind: "notification", change: { kind: "put", object: ignoring } });
  expect(stuck()).toEqual([]);
  player.pass(30_000);
  expect(stuck()).toMatchObject([{ cause, reason }]);
  Object.assign(player, { refusal: "", outcome: { kind: "delivered" } });
  player.pass(900_000);
  expect(stuck()).toEqual([]);
});
