import { expect, test, vi } from "vitest";
import { blame } from "../../../simulator/checkers/blame.ts";
import { contexts } from "../../../simulator/checkers/contexts.ts";
import { startMs } from "../../../simulator/simulation/simulated-world.ts";
import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import { doctoredWorld } from "./doctored-world.ts";

const refused: FleetTree = new Map([["web", { labels: {}, manifest: "x", outcome: { kind: "applyFails", message: "no" } }]]);

/**
 * The findings if `sha` is red with a cluster's error. Only x is rejected. `cloned` is the commit that its Job actually cloned.
 */
function findings(sha: string, cloned?: string): readonly string[] {
  const world = doctoredWorld();
  // A restart excuses nothing.
  world.begun.push("", "");
  const ms = startMs + 300_000;
  world.find("shop0").repository.add({ sha: "x", parents: ["c"], tree: refused, pushedMs: ms, knownMs: ms, pullRequest: null });
  const strayClones = cloned === undefined ? [] : [{ gitRepo: "shop0", commit: sha, sha: cloned, ms }];
  vi.spyOn(world.fleet, "strayClones", "get").mockReturnValue(strayClones);
  const status = { repository: "repo0", sha, context: contexts.status("shop0"), place: 0, page: "" };
  const red = { state: "failure", description: "1/1 clusters failed: c1: no" };
  world.ledger.add({ kind: "status", ms, sinceMs: ms, process: 1, isLate: false, ...status, ...red });
  return blame(world).map((it) => it.promise);
}

test("a good commit may show a cluster's error only if its Job cloned a commit that is rejected", () => {
  expect({
    refused: findings("x"),
    good: findings("c"),
    "cloned a refused one": findings("c", "x"),
    "cloned a good one": findings("b", "c"),
  }).toEqual({ refused: [], good: ["blame"], "cloned a refused one": [], "cloned a good one": ["blame"] });
});
