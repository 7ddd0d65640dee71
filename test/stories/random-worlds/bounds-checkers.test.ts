import { expect, test } from "vitest";
import { bounds } from "../../../simulator/checkers/bounds.ts";
import { memory } from "../../../simulator/checkers/memory.ts";
import { rest } from "../../../simulator/checkers/rest.ts";
import { writes } from "../../../simulator/checkers/writes.ts";
import { namespace, notificationName } from "../../../simulator/simulation/simulated-notification.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { type GitRepoOfWorld, startMs } from "../../../simulator/simulation/simulated-world.ts";
import { openStream } from "../../../src/core/delivery/stream/state.ts";
import { deliveryBytesMax } from "../../../src/core/delivery/stream/delivery.ts";
import { doctoredWorld } from "./doctored-world.ts";

const saved = {
  kind: "save",
  shard: "",
  name: "fleet-default/deployments-status-1",
  streams: [],
  sinceMs: startMs,
  isLate: false,
} as const;

test("finds a Delivery that is too large", () => {
  const said = (bytes: number) => {
    const world = doctoredWorld();
    world.ledger.add({ ...saved, ms: startMs, bytes });
    return bounds(world).length;
  };
  expect([said(deliveryBytesMax), said(deliveryBytesMax + 1)]).toEqual([0, 1]);
});

test("finds an engine in a busy loop, whether or not time passes", () => {
  const world = doctoredWorld();
  expect(rest(world)).toEqual([]);
  world.steps.set(startMs, 10_000);
  expect(rest(world)).toMatchObject([{ text: "time stopped 10000 times within 10 s" }]);
  world.restlessMs = startMs;
  expect(rest(world)).toMatchObject([{ text: expect.stringContaining("goes on turning") as string }]);
});

test("finds a Delivery that is written constantly", () => {
  const said = (pauseMs: number) => {
    const world = doctoredWorld();
    for (let index = 0; index < 30; index += 1) world.ledger.add({ ...saved, ms: startMs + index * pauseMs, bytes: 1_000 });
    return writes(world).length;
  };
  expect(said(1_000)).toBe(0);
  expect(said(100)).toBeGreaterThan(0);
});

test("finds a pending status whose text changes with each cluster", () => {
  const said = (count: number) => {
    const world = doctoredWorld();
    const status = {
      repository: "repo0",
      sha: "a",
      context: "fleet/fleet-default/shop0",
      state: "pending",
      place: 0,
      page: "",
      isLate: false,
    };
    for (let index = 0; index < count; index += 1)
      world.ledger.add({ kind: "status", ms: startMs, sinceMs: startMs, process: 1, ...status, description: `${index}/40` });
    return writes(world).length;
  };
  expect([said(7), said(8)]).toEqual([0, 1]);
});

test("finds leftover state of a deleted GitRepo", async () => {
  const world = await play({ seed: 1, keeps: () => false });
  expect(memory(world)).toEqual([]);
  const state = world.shards[0]?.process?.state;
  const [rollout] = state?.memories.values() ?? [];
  if (rollout !== undefined) state?.memories.set("gone", rollout);
  expect(memory(world)).toMatchObject([{ text: expect.stringMatching(/^\d+ rollouts are remembered/) as string }]);
  state?.memories.delete("gone");
  (world.gitRepos as GitRepoOfWorld[]).push({ ...world.gitRepos[0]!, name: "gone", isThere: false });
  const identity = {
    notification: { kind: "Notification", namespace, name: notificationName },
    gitRepoNamespace: namespace,
    gitRepoName: "gone",
    target: "",
    subject: "",
  } as const;
  // The closed status's stream may be kept, but not the webhook's.
  for (const destination of ["status", "chat"]) if (state !== undefined) openStream(state.delivery, { ...identity, destination });
  expect(memory(world)).toMatchObject([{ text: "1 streams of GitRepos that are gone are remembered; 0 are allowed" }]);
});
