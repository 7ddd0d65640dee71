import { expect, test } from "vitest";
import { bundle, bundleDeployment, gitRepo, job, type Rollout, shaOf } from "../../../../bench/rollout-objects.ts";
import { Inventory } from "../../fleet/inventory.ts";
import { projectObject } from "../../fleet/project.ts";
import { updateMemory } from "./track.ts";
import { newMemory } from "./memory.ts";

const rollout: Rollout = { gitRepo: "shop", commit: shaOf("shop"), repo: "https://github.com/acme/shop", clusters: ["c0"] };
/** The Job's own completion time. */
const completedMs = Date.parse("2026-11-23T13:11:49Z");

/** A GitRepo that follows its branch, with its Job and bundles. `poll` adds a poll and returns whether it confirms. */
function applied({ hasJob = true } = {}) {
  const inventory = new Inventory();
  const memory = newMemory();
  let now = completedMs + 1_000;
  const put = (object: { readonly metadata: object }, uid: string) => {
    const record = projectObject({ ...object, metadata: { ...object.metadata, uid, generation: 1 } });
    if (record !== null) inventory.apply({ kind: "put", record });
  };
  const poll = (polledMs: number) => {
    const { spec, status, ...rest } = gitRepo(rollout);
    const { revision: _, ...followed } = spec;
    put(
      { ...rest, spec: followed, status: { ...status, lastPollingTriggered: new Date(polledMs).toISOString() } } as never,
      "shop",
    );
    const view = inventory.view("shop");
    if (view === null) throw new Error("there is no GitRepo");
    now += 1_000;
    updateMemory(memory, view, now);
    return memory.confirmedMs !== Infinity;
  };
  const bringJob = () => put(job(rollout, { uid: "shop", generation: 1 }), "shop-job");
  if (hasJob) bringJob();
  put(bundle(rollout), "shop-bundle");
  put(bundleDeployment(rollout, "c0", "ready"), "shop-deployment");
  return { poll, bringJob };
}

test("a poll that was made before the commit's Job had completed confirms nothing, however late the watch brings it", () => {
  const { poll } = applied();
  expect(poll(completedMs - 16_000)).toBe(false);
  expect(poll(completedMs - 1_000)).toBe(false);
  // Times are whole seconds, so the poll may have been earlier.
  expect(poll(completedMs)).toBe(false);
  expect(poll(completedMs + 14_000)).toBe(true);
});

test("counter-test: the poll known when A first held confirms nothing, the next poll does", () => {
  const { poll } = applied();
  expect(poll(completedMs + 1_000)).toBe(false);
  expect(poll(completedMs + 2_000)).toBe(true);
});

test("a Job resets a confirmation made without one: a forced sync is observed before its Job clones again", () => {
  const { poll, bringJob } = applied({ hasJob: false });
  const polls = [-60_000, -50_000, -40_000, -30_000, -20_000].map((ms) => poll(completedMs + ms));
  expect(polls.at(-1)).toBe(true);
  bringJob();
  expect(poll(completedMs - 10_000)).toBe(false);
  expect(poll(completedMs + 14_000)).toBe(true);
});
