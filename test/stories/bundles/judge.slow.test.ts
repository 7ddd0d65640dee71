import { expect, test } from "vitest";
import { judgeBundles, type Rested, valuesOf } from "./judge.ts";
import { playBundles } from "./play-bundles.ts";

const tree = (ingress: boolean, metrics: boolean) =>
  valuesOf(new Map([["apps/cart/values.yaml", `ingress: { enabled: ${ingress} }\nmetrics: { enabled: ${metrics} }`]]));

// In one poll, #1 turns the ingress on, #2 the metrics, and #3 the ingress off again.
const trees = [tree(false, false), tree(true, false), tree(true, true), tree(false, true)];
const right = ["↩️ Reverted by #3", "✅ Deployed", "✅ Deployed"];
const rested = (rows: readonly string[]): Rested => ({
  merges: [1, 2, 3].map((number) => ({ number, ms: 0, before: trees[number - 1]!, after: trees[number]! })),
  runs: [{ app: "cart", values: trees[3]!, isHealthy: true, fromMs: 1, untilMs: 2 }],
  modified: new Set(),
  readsPods: false,
  successesOf: () => [],
  verdictOf: () => "",
  rowOf: (number) => rows[number - 1]!,
  placesOf: (number) => [number === 1 ? "cart | reverted" : "cart | deployed"],
  apps: [],
});

test.each([
  [1, "✅ Deployed", "false green"],
  [2, "↩️ Reverted by #3", "none of its keys"],
  [2, "✅ Deployed; later changed by #3", "none of its keys"],
  [2, "❌ Failed", "blame"],
  [2, "", "false red"],
])("the judge reports a finding if #%i shows %j", (number, row, finding) => {
  expect(judgeBundles(rested(right))).toEqual([]);
  expect(judgeBundles(rested(right.with(number - 1, row))).join()).toContain(finding);
});

test.each([
  ["✅ cart 9 is deployed to 2 clusters", "cart 9 never ran"],
  ["✅ cart and pay are deployed to 2 clusters", "names pay"],
])("the judge rejects the first line %j", (line, finding) => {
  expect(judgeBundles({ ...rested(right), verdictOf: () => line }).join()).toContain(finding);
});

test("the judge rejects a success for a wrong tag that its Pods had shown", () => {
  const values = (image: string) => new Map([["cart/main.yaml/image", image]]);
  const merge = { number: 1, ms: 0, before: values("acme/cart:1"), after: values("nowhere/cart:2") };
  const runs = [{ app: "cart", values: merge.after, isHealthy: false, fromMs: 0, untilMs: 50_000 }];
  const findings = (readsPods: boolean) =>
    judgeBundles({
      ...rested(["❌ Failed"]),
      merges: [merge],
      runs,
      readsPods,
      successesOf: () => ["success: No changes"],
    }).join();
  expect(findings(true)).toContain("but has a success");
  expect(findings(false)).not.toContain("but has a success");
});

test.each<[string, string, NonNullable<Parameters<typeof playBundles>[1]>["sabotage"]]>([
  ["every status is a success", "false green", (it) => ({ ...it, state: "success" })],
  ["a success is a failure", "blame", (it) => (it.state === "success" ? { ...it, state: "failure" } : it)],
  [
    "a pending status comes late",
    "order",
    (it, earlier) =>
      it.state === "pending" ? { ...it, sha: earlier.find(({ state }) => state === "success")?.sha ?? it.sha } : it,
  ],
])("the judge of statuses by app detects the sabotage: %s", async (_, finding, sabotage) => {
  const played = [await playBundles(2, { sabotage }), await playBundles(3, { sabotage })];
  expect(played.flatMap((it) => it.findings).join()).toContain(finding);
});
