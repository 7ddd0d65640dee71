import { expect, test } from "vitest";
import { besideGitea } from "./beside-gitea.ts";

test("a failed pull request that Gitea's button reverts is never reported as deployed", async () => {
  const { versions, rows, heads, webhooks } = await besideGitea("button", "audit");
  expect(rows).toEqual({ 1: ["button | ↩️ Reverted by #2 | 373fd15 | 1/1"], 2: ["button | ✅ Deployed | 373fd15 | 1/1"] });
  expect(versions[1]?.join()).not.toContain("Deployed");
  expect(heads[1]).toEqual({ "fleet/fleet-default/button": "failure: Reverted by #2" });
  expect(webhooks.slice(1)).toEqual(["GitRepoFailed button 5d42740 #1", "GitRepoReady button 373fd15 #2"]);
});

test("a revert of a revert, each with a merge commit, makes the first pull request deployed again", async () => {
  const { versions, rows, webhooks } = await besideGitea("chain", "audit");
  expect(versions[1]?.flat()).toEqual([
    "chain | ✅ Deployed | 403e386 | 1/1",
    "chain | ↩️ Reverted by #2 | 20f0e3b | 1/1",
    "chain | ✅ Deployed | e0799ff | 1/1",
  ]);
  expect(rows).toMatchObject({ 2: ["chain | ↩️ Reverted by #3 | e0799ff | 1/1"], 3: ["chain | ✅ Deployed | e0799ff | 1/1"] });
  expect(webhooks.at(-1)).toBe("GitRepoReady chain e0799ff #1 #3");
});

test("a promotion by fast-forward gets its row for production, as the pull request in it does", async () => {
  const { rows, webhooks } = await besideGitea("ffwd", "promotion", "audit");
  for (const number of [1, 2]) expect(rows[number]).toContain("ffwd-prod | ✅ Deployed | 3085c3c | 1/1");
  expect(webhooks.filter((it) => it.includes("3085c3c"))).toEqual([
    "GitRepoReady ffwd-staging 3085c3c #1",
    "GitRepoReady ffwd-prod 3085c3c #1 #2",
  ]);
});
