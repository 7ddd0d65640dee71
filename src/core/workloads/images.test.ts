import { expect, test } from "vitest";
import { everyCluster } from "../../../test/support/workloads/downstream.ts";
import { Inventory } from "../fleet/inventory.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { WakeTimer } from "../verdict/wake-timer.ts";
import type { EvaluatedDeployment } from "../verdict/clusters/evaluate-deployment.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { sampleRunningImages } from "./images.ts";
import { WorkloadReads } from "./workload-reads.ts";

/** Reads a bundle whose every cluster has a deployment id of its own, as with a template in fleet.yaml. */
function readAll(count: number, tagOn: (cluster: string) => string, clusterNamespace = "fleet-default") {
  const reads = new WorkloadReads(everyCluster);
  const own = Array.from({ length: count }, (_, index) => {
    const deployment = { uid: `u${index}`, clusterNamespace, clusterName: `c${index}`, stagedDeploymentId: `id${index}` };
    return { cluster: `c${index}`, deployment, verdict: { status: "ready" } } as EvaluatedDeployment;
  });
  const view = { gitRepo: { uid: "shop" }, getCluster: () => ({ labels: {} }) } as unknown as GitRepoView;
  const bundle = { facts: {}, record: {}, isKnown: true } as TargetBundle;
  const pass = () =>
    sampleRunningImages(
      { bundle, own, stored: [] },
      { reads, view, inventory: new Inventory(), targetKey: "", timer: new WakeTimer(0) },
    );
  pass();
  const batches: number[] = [];
  for (let due = reads.takeDue(); due.length > 0; due = reads.takeDue()) {
    batches.push(due.length);
    for (const read of due)
      reads.handleResult(read, { images: [{ kind: "image", name: "shop", version: tagOn(read.deployment.clusterName) }] }, 0);
  }
  return { batches, tags: [...new Set(pass()?.map((it) => it.images[0]?.version))] };
}

test.each([10, 1_000])("%i clusters with values of their own cost 8 reads, 4 at a time", (count) => {
  expect(readAll(count, () => "1")).toEqual({ batches: [4, 4], tags: ["1"] });
});

test("images that differ are reported only if every id was read", () => {
  const canary = (cluster: string) => (cluster === "c0" ? "2" : "1");
  expect([readAll(8, canary).tags, readAll(9, canary).tags]).toEqual([["2", "1"], []]);
});

test("a cluster in a workspace that is not named is not read, whoever deploys to it", () => {
  expect(readAll(1, () => "1", "team-a")).toEqual({ batches: [], tags: [] });
});
