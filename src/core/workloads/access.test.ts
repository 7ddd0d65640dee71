import { expect, test } from "vitest";
import { projectCluster } from "../fleet/project-cluster.ts";
import { listContextNames, rancherIdLabel, getRancherId } from "./access.ts";

function cluster(key: string, id: string) {
  const [namespace, name] = key.split("/");
  const labels = { [rancherIdLabel]: id, "management.cattle.io/cluster-display-name": "prod" };
  return projectCluster({ metadata: { uid: key, namespace, name, labels } })!;
}

test.each([
  ["its own ID", { "team-a/a": "c-1", "fleet-default/b": "c-2" }, ["c-1", "c-2"]],
  ["the ID of the platform's cluster", { "team-a/a": "c-2", "fleet-default/b": "c-2" }, ["", "c-2"]],
  ["the ID of another tenant's cluster", { "team-a/a": "c-2", "team-b/b": "c-2" }, ["", ""]],
  ["the ID of the management cluster", { "team-a/a": "local" }, [""]],
  ["a path", { "team-a/a": "../c-2", "team-a/b": "c-1/../c-2" }, ["", ""]],
])("a tenant's Cluster with %s", (_, labels, believed) => {
  const all = Object.entries(labels).map(([key, id]) => cluster(key, id));
  expect(all.map((it) => getRancherId(it, all))).toEqual(believed);
});

test("a tenant's Cluster cannot take another's context by its name or its display name", () => {
  expect(listContextNames(cluster("team-a/c-1", "c-1"))).toEqual(["team-a/c-1"]);
  expect(listContextNames(cluster("fleet-default/c-1", "c-1"))).toEqual(["fleet-default/c-1", "c-1", "prod"]);
});
