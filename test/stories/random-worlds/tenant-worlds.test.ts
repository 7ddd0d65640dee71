import { expect, test } from "vitest";
import { tenantsApart } from "../../../simulator/checkers/tenants-apart.ts";
import { judgeWorld } from "../../../simulator/simulation/judge-world.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { sabotages } from "../../../simulator/simulation/sabotages.ts";
import { judgeWithTenant, playWithTenant } from "../../../simulator/simulation/second-tenant.ts";

test.each([
  [1, "lying"],
  [2, "empty"],
  [4, "dead"],
  [11, "slow"],
  [13, "rate-limited"],
])("world %i has the same reports next to a tenant whose server is %s", async (seed, manner) => {
  const alone = await play({ seed });
  const { world: beside, server } = await playWithTenant({ seed, endMs: alone.nowMs });
  expect([server.manner, server.asked > 0]).toEqual([manner, true]);
  // The tenant becomes ready only if its BundleDeployments are counted.
  expect([...server.events]).toContain("GitRepoReady");
  expect(tenantsApart({ without: alone, beside, endMs: alone.nowMs })).toEqual([]);
});

test("a report that is stuck names its own host's error, and never that of a tenant's dead server", async () => {
  const { world, violations } = await judgeWithTenant(await play({ seed: 21 }), { seed: 21 });
  const stored = world.ledger.of("save").flatMap((it) => it.streams);
  const errors = new Set(stored.flatMap((it) => /; last error: (\w+)/.exec(it)?.[1] ?? []));
  expect([[...errors], violations]).toEqual([["GitHub"], []]);
});

test("detects it if every namespace uses the history from a tenant's server", async () => {
  const { violations } = await judgeWorld({ seed: 7, seams: sabotages["tenant-answers-for-all"]!.seams });
  expect(violations.map((it) => it.promise)).toEqual(["tenants apart"]);
});
