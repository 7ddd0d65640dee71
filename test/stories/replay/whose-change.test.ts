import { expect, test } from "vitest";
import { besideGitea } from "./beside-gitea.ts";

test("hook: the first Job cloned the second of two close merges, and both are reported once", async () => {
  const { versions, heads, webhooks } = await besideGitea("hook", "audit");
  expect([versions[3], versions[4]]).toEqual([
    [["hook | ✅ Deployed | 6467460 | 1/1"]],
    [["hook | ✅ Deployed | 6467460 | 1/1"]],
  ]);
  expect(heads[4]).toEqual({ "fleet/fleet-default/hook": "success: Deployed to 1/1 clusters" });
  expect(webhooks.filter((it) => /#[34]/.test(it))).toEqual(["GitRepoReady hook 6467460 #3 #4"]);
});

test("quick: a pull request for cart gets no report about pay, which broke in the same poll", async () => {
  const { versions, rows, heads } = await besideGitea("quick");
  expect(versions[5]?.flat().filter((it) => it.includes("quick-pay"))).toEqual([]);
  expect(rows[5]).toEqual(["quick-cart | ✅ Deployed | bcc4125 | 1/1"]);
  expect(rows[6]).toEqual(["quick-pay | ❌ Failed | bcc4125 | 0/1"]);
  expect(Object.keys(heads[5] ?? {})).toEqual(["fleet/fleet-default/quick-cart"]);
  expect(Object.keys(heads[6] ?? {})).toEqual(["fleet/fleet-default/quick-pay"]);
  expect([1, 2, 3, 4].map((it) => rows[it]?.map((row) => row.split(" ")[0]))).toEqual([
    ["quick-cart"],
    ["quick-pay"],
    ["quick-cart"],
    ["quick-pay"],
  ]);
});

test("shops: both pull requests that a returning cluster gets are reported as failed there, and then as deployed", async () => {
  const { versions, heads } = await besideGitea("shops");
  const statesOf = (number: number) => versions[number]?.map(([row = ""]) => row.split(" | ")[1]).slice(-3);
  expect(statesOf(1)).toEqual(["✅ Deployed; offline: edge", "❌ Failed (in one rollout with #2)", "✅ Deployed"]);
  expect(statesOf(2)).toEqual(["✅ Deployed; offline: edge", "❌ Failed (in one rollout with #1)", "✅ Deployed"]);
  expect(Object.values(heads[1] ?? {})).toEqual([expect.stringMatching(/^success: Deployed to (\d)\/\1 clusters$/)]);
});
