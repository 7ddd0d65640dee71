import { expect, test } from "vitest";
import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import { newMemory } from "../tracking/memory.ts";
import { MissingDeployments } from "./missing-deployments.ts";
import { unnamedTargetMatch } from "../scope.ts";
import type { RolloutBlockers } from "../reasons/waits.ts";

const web = ["dev-1", "dev-2"];
const nothing: RolloutBlockers = { failures: new Map(), isDeadlineExempt: false };

/** `made`: by bundle, the clusters that have its BundleDeployment. A cluster's name begins with its target. */
function missingOf(
  made: Record<string, readonly string[]>,
  { desiredReady = 3, known = [...web, "prod-1"], heldBack = null as object | null, blockers = nothing } = {},
) {
  const deployments = Object.entries(made).flatMap(([bundleName, names]) =>
    names.map((clusterName) => ({ bundleName, clusterNamespace: "n", clusterName })),
  );
  const view = {
    bundles: new Map([["uid", { name: "web", desiredReady, heldBack }]]),
    bundleDeployments: new Map(deployments.entries()),
    clusters: () => known.map((name) => ({ namespace: "n", name, uid: name, displayName: name })),
  } as unknown as GitRepoView;
  const matchTarget = (it: { clusterName: string }) => ({ ...unnamedTargetMatch, target: it.clusterName.split("-")[0] ?? "" });
  return new MissingDeployments({ view, memory: newMemory(), matchTarget }, blockers);
}

test.each<[string, boolean, ...Parameters<typeof missingOf>]>([
  ["only another target's cluster lacks the bundle", true, { web }],
  ["its own cluster lacks the bundle", false, { web: ["dev-1", "prod-1"] }],
  ["the missing cluster is not known yet", false, { web }, { known: web }],
  ["a BundleDeployment is left over", false, { web }, { desiredReady: 1 }],
  ["a removed bundle still has one", false, { web, old: ["dev-1"] }],
])("%s: the target need not wait: %s", (_name, expected, ...fleet) => {
  expect(missingOf(...fleet).areElsewhere("dev", { isRunning: true })).toBe(expected);
});

const heldBack = { partition: "canary", missing: ["n/prod-1"] };
const excused = { ...nothing, isDeadlineExempt: true };
const failed = (bundle: string) => ({
  ...nothing,
  failures: new Map([[bundle, { target: "dev", cluster: "dev-1", isBehindStop: false }]]),
});

test.each<[string, Parameters<typeof missingOf>[1], string, string, string]>([
  ["nothing is known", {}, "", "fleet", ""],
  ["a cluster is paused, and Fleet has not stopped", { blockers: excused }, "", "fleet", ""],
  ["the Bundle names it", { heldBack }, "prod-1", "fleet", "held back behind partition canary"],
  [
    "it is named, and a cluster is paused",
    { heldBack, blockers: excused },
    "prod-1",
    "excused",
    "held back behind partition canary",
  ],
  [
    "it is named, and its bundle failed",
    { heldBack, blockers: failed("web") },
    "prod-1",
    "failure",
    "held back because dev failed",
  ],
  ["its bundle failed", { blockers: failed("web") }, "", "failure", "a cluster is held back because dev failed"],
  ["another bundle failed", { blockers: failed("api") }, "", "excused", ""],
])("what a missing BundleDeployment waits for if %s", (_name, fleet, clusterId, on, message) => {
  const judged = { clusterId, reason: { code: "ClusterMissing" }, verdict: { okMs: Infinity }, waitsFor: { on, message } };
  expect(missingOf({ web }, fleet).evaluate("prod")).toMatchObject([judged]);
});
