import { expect, test } from "vitest";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { computeChangesSince } from "./changes.ts";

const facts = (name: string, more: Partial<BundleFacts> = {}): BundleFacts => ({ name, revision: "1", ...more });
const byName = (bundles: readonly BundleFacts[], more: Partial<TargetBundle> = {}) =>
  new Map(bundles.map((it) => [it.name, { facts: it, isOnTarget: true, isChanged: true, isApplied: true, ...more }]));

test("each list has the first ten names, and its count includes all", () => {
  const many = (prefix: string, revision: string) =>
    Array.from({ length: 12 }, (_, index) => facts(`${prefix}${21 - index}`, { revision }));
  const baseline = { bundles: [...many("c", "1"), ...many("r", "1")], touched: many("c", "1").map((it) => it.name) };
  const changes = computeChangesSince(baseline, byName([...many("a", "1"), ...many("c", "2")]));
  expect(changes).toMatchObject({ addedCount: 12, changedCount: 12, removedCount: 12 });
  const ends = [changes.added, changes.changed, changes.removed].map((it) => [it.length, it[0]?.name, it.at(-1)?.name]);
  expect(ends).toEqual([
    [10, "a10", "a19"],
    [10, "c10", "c19"],
    [10, "r10", "r19"],
  ]);
});

test("an unmodified Bundle is neither changed nor removed, whatever its clusters do", () => {
  const baseline = { bundles: [facts("web")], touched: ["web"] };
  expect(computeChangesSince(baseline, byName([facts("web")])).changedCount).toBe(0);
  expect(computeChangesSince(baseline, byName([facts("web")], { isOnTarget: false })).removedCount).toBe(0);
  expect(computeChangesSince(baseline, byName([facts("web", { revision: "2" })], { isOnTarget: false })).removedCount).toBe(1);
});

test("among many source labels the changed one is listed first, and a version is one short line", () => {
  const sourceLabels = Object.fromEntries(["a", "b", "c", "d"].map((it) => [`source.signalman.dev/${it}`, "1"]));
  const after = {
    revision: "2",
    chartVersion: `2\n${"0".repeat(99)}`,
    sourceLabels: { ...sourceLabels, "source.signalman.dev/d": "2" },
  };
  const { changed } = computeChangesSince(
    { bundles: [facts("web", { sourceLabels })], touched: ["web"] },
    byName([facts("web", after)]),
  );
  expect(changed[0]?.sources?.map((it) => `${it.name} ${it.before} ${it.after}`)).toEqual(["d 1 2", "a 1 1", "b 1 1"]);
  expect(changed[0]?.chartVersion).toEqual({ before: "", after: `2 ${"0".repeat(60)}…` });
});
