import { expect, test } from "vitest";
import { bundle, bundleDeployment, cluster, gitRepo, job, shaOf } from "../../../bench/rollout-objects.ts";
import { Inventory } from "./inventory.ts";
import { projectObject } from "./project.ts";
import type { FleetRecord, RecordChange } from "./record.ts";

const rollout = { gitRepo: "shop", commit: shaOf("a"), repo: "https://github.com/acme/shop", clusters: ["c0"] };

function put(object: { readonly metadata: object }, uid: string, fields: Partial<FleetRecord> = {}): RecordChange {
  const record = projectObject({ ...object, metadata: { ...object.metadata, uid } });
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
  ["cluster-fleet-default-c-m-4kq7x9zt-9b6ea270c7a6", "c-m-4kq7x9zt", true],
  ["cluster-fleet-default-production-europe-west-frankfurt-pa-d660d", "production-europe-west-frankfurt-payments", true],
  ["cluster-fleet-default-production-europe-west-frankfurt-a-42c860", "production-europe-west-frankfurt-a-payments", true],
  [`cluster-fleet-default-${"x".repeat(35)}-1a2b3`, "x".repeat(40), false],
  ["team-a", "prod1", false],
  ["cluster-team-a-a1", "prod1", false],
  ["cluster-fleet-default-prod1-000000000000", "prod1", false],
])("a BundleDeployment in %s for the platform's cluster %s counts: %s", (namespace, clusterName, counts) => {
  expect(deployments(targeting(1), deployment("one", { namespace, clusterName }))).toEqual(counts ? ["one"] : []);
});

/** The Cluster `c0`, whose status names the namespace of its BundleDeployments. */
function clusterWith(deploymentNamespace: string, { namespace = "fleet-default", uid = "c0" } = {}): RecordChange {
  const object = cluster("c0");
  const changed = { ...object, metadata: { ...object.metadata, namespace }, status: { namespace: deploymentNamespace } };
  return put(changed, uid);
}

test("a BundleDeployment counts while it is in the namespace that its Cluster's status names, in any order of arrival", () => {
  const [named, one] = [clusterWith("restored"), deployment("one", { namespace: "restored" })];
  const gone: RecordChange = { kind: "remove", recordKind: "Cluster", uid: "c0" };
  expect(deployments(named, one, one, deployment("other", { namespace: "team-a" }))).toEqual(["one"]);
  expect(deployments(one, named)).toEqual(["one"]);
  expect(deployments(named, one, clusterWith("restored", { uid: "new" }), gone)).toEqual(["one"]);
  expect(deployments(named, one, one, clusterWith("moved"))).toEqual([]);
  expect(deployments(named, one, gone)).toEqual([]);
  expect(deployments(one, { kind: "remove", recordKind: "BundleDeployment", uid: "one" }, named)).toEqual([]);
});

test("the status of a tenant's Cluster cannot make a BundleDeployment count for the platform", () => {
  const theirs = clusterWith("team-a", { namespace: "team-a" });
  for (const clusterNamespace of ["team-a", "fleet-default"])
    expect(deployments(targeting(2), theirs, deployment("one", { namespace: "team-a", clusterNamespace }))).toEqual([]);
});

test("a BundleDeployment on a tenant's cluster does not count for a Bundle that has all of its own, in any order", () => {
  const changes = [targeting(1), deployment("own"), deployment("guest", onTenant)];
  const turned = changes.map((_, index) => [...changes.slice(index), ...changes.slice(0, index)]);
  for (const order of [...turned, ...turned.map((it) => it.toReversed())]) expect(deployments(...order)).toEqual(["own"]);
  expect(deployments(targeting(2), deployment("guest", { ...onTenant, bundleName: "invented" }))).toEqual([]);
});

test("a BundleDeployment on a tenant's cluster counts and is updated while the Bundle is mapped to that cluster", () => {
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

test("a tenant cannot make its own BundleDeployment count by changing a label", () => {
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

test("a tenant's Cluster is not listed as missing a BundleDeployment, unless the GitRepo targets its namespace", () => {
  const clusters = [put(cluster("c0"), "c0"), put(cluster("a2"), "a2", { namespace: "team-a" }), targeting(3)];
  const names = (...more: readonly RecordChange[]) => [...viewAfter(...clusters, ...more).clusters()].map((it) => it.name);
  expect([names(), names(deployment("guest", onTenant))]).toEqual([["c0"], ["c0", "a2"]]);
});
