import { expect, test } from "vitest";
import type { GitValuesScope } from "../fleet/helm-values.ts";
import { type Landing, parseChangedFile } from "../git/landing.ts";
import { recordDeployedTags } from "./bundle-tags.ts";
import { type ValueTags, accumulateTagEdits } from "./value-tags.ts";

const bump = (from: number, to: number, name = "web") =>
  `   image:\n     repository: ${name}\n-    tag: v${from}\n+    tag: v${to}\n`;
const replicas = "+  replicas: 2\n";

function landing(patch: string | null, path = "app/fleet.yaml"): Landing {
  return {
    commit: "",
    pullRequest: null,
    carries: [],
    files: patch === null ? null : [parseChangedFile({ path, oldPath: path, patch })],
  };
}

function target(optionIds: string, from: GitValuesScope) {
  const facts = { name: "shop-app", revision: "" };
  const bundle = { facts, isOnTarget: true, isChanged: true, isApplied: true, values: { from, optionIds: optionIds.split(" ") } };
  return { gitRepo: { name: "shop" }, targetBundles: { byName: new Map([[facts.name, bundle]]), isComplete: true } };
}

type Step = readonly [optionIds: string, gained: readonly Landing[], lost?: readonly Landing[]];

/** The target's two clusters begin with the options a and b. Each step is a commit that succeeds. */
function tagsAfter(steps: readonly Step[], from: GitValuesScope): string {
  const after = steps.reduce<ValueTags | undefined>(
    (tags, [optionIds, gained, lost = []]) =>
      recordDeployedTags(
        accumulateTagEdits(tags, { gained, lost, isExact: true }, () => "inside"),
        target(optionIds, from),
      ),
    recordDeployedTags(undefined, target("a b", from)),
  );
  return (after?.ran?.[0]?.tags ?? []).map((it) => `${it.name}:${it.version}`).join(" ");
}

const toTwo: Step = ["c d", [landing(bump(1, 2))]];

test.each<[string, readonly Step[], string, string]>([
  ["the only edit changed all clusters", [toTwo], "web:v2", "web:v2"],
  ["it was for another target", [toTwo, ["c d", [landing(bump(2, 3))]]], "web:v2", "web:v2"],
  [
    "it was for another target, and the options change later",
    [
      ["a b", [landing(bump(1, 2))]],
      ["c d", []],
    ],
    "",
    "",
  ],
  ["it changed only one cluster", [toTwo, ["c e", [landing(bump(2, 3))]]], "", ""],
  ["a cluster joins", [toTwo, ["c d e", []]], "web:v2", "web:v2"],
  ["another value changes with it", [["c d", [landing(bump(1, 2) + replicas)]]], "", "web:v2"],
  ["another value changes later", [toTwo, ["e f", [landing(replicas)]]], "web:v2", "web:v2"],
  ["two images", [["c d", [landing(bump(1, 2) + bump(5, 6, "db"))]]], "", "web:v2 db:v6"],
  ["another bundle's file beside a value", [["c d", [landing(bump(1, 2), "db/fleet.yaml"), landing(replicas)]]], "", ""],
  ["two bumps in one rollout, which may be for two stages", [["c d", [landing(bump(1, 2)), landing(bump(2, 3))]]], "", "web:v3"],
  ["a rollback", [toTwo, ["a b", [], toTwo[1]]], "web:v1", "web:v1"],
  ["a diff that cannot be read", [toTwo, ["e f", [landing(null)]]], "", ""],
  ["an override whose line is removed", [toTwo, ["e f", [landing("-  image:\n-    tag: v2\n")]]], "", ""],
])("%s", (_name, steps, ifTargetsHaveValues, ifAllShareThem) => {
  expect([tagsAfter(steps, "byTarget"), tagsAfter(steps, "shared")]).toEqual([ifTargetsHaveValues, ifAllShareThem]);
});
