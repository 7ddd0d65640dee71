import { expect, test } from "vitest";
import type { FleetTree } from "./fleet-content.ts";
import { diffOfTrees } from "./fleet-tree-diff.ts";

const treeOf = (manifests: Readonly<Record<string, string>>): FleetTree =>
  new Map(Object.entries(manifests).map(([folder, manifest]) => [folder, { manifest, outcome: { kind: "ok" } }]));

test("bundles that are changed, removed or added have a patch, and the others none", () => {
  const files = diffOfTrees(treeOf({ cart: "1", gone: "1", same: "1" }), treeOf({ cart: "2", new: "1", same: "1" }));
  expect(files.map(({ path, patch }) => [path, ...patch.split("\n").slice(0, 3)])).toEqual([
    ["cart/fleet.yaml", "@@ -1,5 +1,5 @@", '-manifest: "1"', '+manifest: "2"'],
    ["gone/fleet.yaml", "@@ -1,5 +0,0 @@", '-manifest: "1"', "-options: null"],
    ["new/fleet.yaml", "@@ -0,0 +1,5 @@", '+manifest: "1"', "+options: null"],
  ]);
});
