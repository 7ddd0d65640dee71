import { expect, test } from "vitest";
import { bundle, bundleDeployment, cluster, gitRepo, job, shaOf } from "../../../bench/rollout-objects.ts";
import { Inventory } from "./inventory.ts";
import { project } from "./project.ts";
import type { FleetRecord, RecordChange } from "./record.ts";

const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://github.com/acme/shop", clusters: ["c0"] };

function put(object: { readonly metadata: object }, uid: string, fields: Partial<FleetRecord> = {}): RecordChange {
  const record = project({ ...object, metadata: { ...object.metadata, uid } });
  return { kind: "put", record: { ...record, ...fields } as FleetRecord };
}

const targeting = (desiredReady: number) => put(bundle(rollout), "bundle", { desiredReady });
const deployment = (uid: string, fields: Partial<FleetRecord> = {}) =>
  put(bundleDeployment(rollout, "c0", "staged"), uid, fields);
const onTenant = { namespace: "cluster-team-a-a1", clusterNamespace: "team-a", clusterName: "a1" };

/** The platform's GitRepo after these changes. */
function viewAfter(...changes: readonly RecordChange[]) {
  const inventory = new Inventory();
  for (const change of [put(gitRepo(rollout), "shop"), ...changes]) inventory.apply(change);
  return inventory.view("shop")!;
}

const deployments = (...changes: readonly RecordChange[]) => [...viewAfter(...changes).bundleDeployments.keys()].sort();

test.each([
  // The first is from a recording of Fleet.
  ["cluster-fleet-default-prod1-e8dbaf48ae7f", "prod1", true],
  [`cluster-fleet-default-${"x".repeat(35)}-1a2b3`, "x".repeat(40), true],
  ["team-a", "prod1", false],
  ["cluster-team-a-a1", "prod1", false],
  ["cluster-fleet-default-prod1-000000000000", "prod1", false],
])("a BundleDeployment in %s for the platform's cluster %s counts: %s", (namespace, clusterName, counts) => {
  expect(deployments(targeting(1), deployment("one", { namespace, clusterName }))).toEqual(counts ? ["one"] : []);
});

test("one on a tenant's cluster does not count for a Bundle that has all of its own, in any order", () => {
  const changes = [targeting(1), deployment("own"), deployment("guest", onTenant)];
  const turned = changes.map((_, index) => [...changes.slice(index), ...changes.slice(0, index)]);
  for (const order of [...turned, ...turned.map((it) => it.toReversed())]) expect(deployments(...order)).toEqual(["own"]);
  expect(deployments(targeting(2), deployment("guest", { ...onTenant, bundleName: "invented" }))).toEqual([]);
});

test("one on a tenant's cluster counts while the Bundle is mapped to it, and follows its changes", () => {
  const mapped = [deployment("own"), deployment("guest", onTenant), targeting(2)];
  expect(deployments(...mapped)).toEqual(["guest", "own"]);
  expect(viewAfter(...mapped, deployment("guest", { ...onTenant, paused: true })).bundleDeployments.get("guest")?.paused).toBe(
    true,
  );
  expect(deployments(...mapped, targeting(1))).toEqual(["own"]);
  expect(
    deployments(...mapped, { kind: "remove", recordKind: "BundleDeployment", uid: "guest" }, targeting(1), targeting(2)),
  ).toEqual(["own"]);
});

test("a tenant's own BundleDeployment does not come to count by another label", () => {
  const own = deployment("theirs", { ...onTenant, bundleNamespace: "team-a" });
  for (const labels of [onTenant, { namespace: onTenant.namespace }])
    expect(deployments(targeting(1), deployment("own"), own, deployment("theirs", labels))).toEqual(["own"]);
});

test("a Job or a Bundle of another namespace does not count", () => {
  const owned = job(rollout, { uid: "shop", generation: 1 });
  const elsewhere = { namespace: "team-a" };
  const view = viewAfter(put(owned, "own"), put(owned, "theirs", elsewhere), put(bundle(rollout), "bundle", elsewhere));
  expect([[...view.jobs.keys()], view.endedJobs.recent.map((it) => it.uid), view.bundles.size]).toEqual([["own"], ["own"], 0]);
});

test("a tenant's Cluster is not taken for one that lacks a BundleDeployment, unless the GitRepo reaches its namespace", () => {
  const clusters = [put(cluster("c0"), "c0"), put(cluster("a2"), "a2", { namespace: "team-a" }), targeting(3)];
  const names = (...more: readonly RecordChange[]) => [...viewAfter(...clusters, ...more).clusters()].map((it) => it.name);
  expect([names(), names(deployment("guest", onTenant))]).toEqual([["c0"], ["c0", "a2"]]);
});
