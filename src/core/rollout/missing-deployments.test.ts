import { expect, test } from "vitest";
import type { GitRepoView } from "../fleet/inventory.ts";
import { incompleteBundles, isMissingElsewhere } from "./missing-deployments.ts";
import { wholeClaim } from "./scope.ts";

/** `made`: by bundle, the clusters that have its BundleDeployment. A cluster's name begins with its target. */
function isElsewhere(made: Record<string, readonly string[]>, { desiredReady = 3, known = ["dev-1", "dev-2", "prod-1"] } = {}) {
  const deployments = Object.entries(made).flatMap(([bundleName, names]) =>
    names.map((clusterName) => ({ bundleName, clusterNamespace: "n", clusterName })),
  );
  const view = {
    bundles: new Map([["uid", { name: "web", desiredReady }]]),
    bundleDeployments: new Map(deployments.entries()),
    clusters: () => known.map((name) => ({ namespace: "n", name })),
  } as unknown as GitRepoView;
  return isMissingElsewhere(incompleteBundles(view), "dev", (it) => ({
    ...wholeClaim,
    target: it.clusterName.split("-")[0] ?? "",
  }));
}

const web = ["dev-1", "dev-2"];

test("a target need not wait for a BundleDeployment that only another target's cluster lacks", () => {
  expect(isElsewhere({ web })).toBe(true);
});

test("it waits whenever one of its own may be missing, or is being removed", () => {
  expect({
    "its own cluster lacks the bundle": isElsewhere({ web: ["dev-1", "prod-1"] }),
    "the missing cluster is not known yet": isElsewhere({ web }, { known: web }),
    "a BundleDeployment is left over": isElsewhere({ web }, { desiredReady: 1 }),
    "a removed bundle still has one": isElsewhere({ web, old: ["dev-1"] }),
  }).toEqual({
    "its own cluster lacks the bundle": false,
    "the missing cluster is not known yet": false,
    "a BundleDeployment is left over": false,
    "a removed bundle still has one": false,
  });
});
