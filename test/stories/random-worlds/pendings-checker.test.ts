import { expect, test, vi } from "vitest";
import { contexts } from "../../../simulator/checkers/contexts.ts";
import { pendings } from "../../../simulator/checkers/pendings.ts";
import { doctoredWorld } from "./doctored-world.ts";

/** The findings if the replaced commit c is pending, and the status of the current commit d shows it as held back. */
function findings({ isHeldBack }: { isHeldBack: boolean }): readonly string[] {
  const world = doctoredWorld();
  const status = { repository: "repo0", context: contexts.status("shop0"), state: "pending" };
  vi.spyOn(world.gitHub, "latestStatuses").mockReturnValue([
    { ...status, sha: "c", description: "Replaced by d; waiting for its outcome" },
    { ...status, sha: "d", description: "0/1 clusters ready; held back by the rollout" },
  ]);
  vi.spyOn(world.objects, "uidOf").mockReturnValue("uid");
  vi.spyOn(world.fleet, "clusterNames", "get").mockReturnValue(["c1"]);
  vi.spyOn(world.fleet, "isHeldBack").mockReturnValue(isHeldBack);
  return pendings(world).map((it) => it.text);
}

test("a replaced commit may stay pending if Fleet delays its successor, but not just because a status claims that", () => {
  expect(findings({ isHeldBack: true })).toEqual([]);
  expect(findings({ isHeldBack: false })).toEqual([expect.stringContaining("of c is left pending")]);
});
