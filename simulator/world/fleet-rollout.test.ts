import { expect, test } from "vitest";
import type { BundleOptions, BundleOutcome, RolloutStrategy } from "./fleet-content.ts";
import { fleetUnderTest, repo, sha, treeOf } from "./fleet-under-test.ts";

const clusters = ["c1", "c2", "c3", "c4"];
const ok: BundleOutcome = { kind: "ok" };

/** Deploys one content with the values "old", then commits only other values. */
function afterValues(changed: BundleOptions, rollout: RolloutStrategy) {
  const played = fleetUnderTest({ clusters });
  const old = { matchLabels: {}, values: "old", outcome: ok };
  const tree = (...options: BundleOptions[]) => new Map([["web", { manifest: "chart", outcome: ok, options, rollout }]]);
  played.git.commit(sha("a"), tree(old));
  played.fleet.addGitRepo({ name: "shop", repo });
  played.pass(60_000);
  played.git.commit(sha("b"), tree(changed, old));
  played.pass(60_000);
  return { played, runs: clusters.map((it) => played.fleet.runs(it, "shop").get("web")?.manifest) };
}

const named = (name: string, values: string[]) =>
  ({ name, maxUnavailable: 1, selector: { key: "name", operator: "In", values } }) as const;

test.each<[string, RolloutStrategy]>([
  ["prod", { partitions: [named("staging", ["c1", "c2"]), named("prod", ["c3", "c4"])] }],
  ["Partition 2 - 4", { maxUnavailable: 1, autoPartitionSize: 2 }],
])("bad values never reach the partition %s, and only the Bundle shows that", (name, rollout) => {
  const { played, runs } = afterValues(
    { matchLabels: {}, values: "bad", outcome: { kind: "neverReady", message: "no pods" } },
    rollout,
  );
  expect(runs).toEqual(["chart with bad", "chart with old", "chart with old", "chart with old"]);
  expect(played.find("BundleDeployment", "shop-web", "cluster-fleet-default-c3")).toMatchObject({
    metadata: { labels: { "fleet.cattle.io/commit": sha("b") } },
    status: { display: { state: "Ready" } },
  });
  // These are the counts of the recording `canaryval`.
  expect(played.find("Bundle", "shop-web")?.status).toMatchObject({
    unavailablePartitions: 1,
    partitions: [
      { unavailable: 1, summary: { notReady: 1, waitApplied: 1 } },
      { name, summary: { ready: 0, waitApplied: 2 } },
    ],
  });
});

test("values for one cluster do not affect the others", () => {
  const { played, runs } = afterValues({ matchLabels: { name: "c2" }, values: "new", outcome: ok }, {});
  expect(runs).toEqual(["chart with old", "chart with new", "chart with old", "chart with old"]);
  expect(played.find("BundleDeployment", "shop-web", "cluster-fleet-default-c3")?.status).toMatchObject({
    release: "shop/shop-web:1",
  });
});

test("a GitRepo deploys only its paths, and a broken folder elsewhere does not stop it", () => {
  const played = fleetUnderTest();
  const tree = new Map([...treeOf({ "app1/web": "1" }), ...treeOf({ app10: "1" }, { kind: "jobFails", message: "broken" })]);
  played.git.commit(sha("a"), tree);
  played.fleet.addGitRepo({ name: "shop", repo, paths: ["app1"] });
  played.until(() => played.fleet.isTrue("shop", tree));
  expect([...played.fleet.runs("c1", "shop").keys()]).toEqual(["app1/web"]);
});
