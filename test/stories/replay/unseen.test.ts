import { expect, test } from "vitest";
import { besideGitea } from "./beside-gitea.ts";

// These tests check "What Signalman cannot see" in docs/guarantees.md against recordings of a real Fleet.

test("a StatefulSet with OnDelete is deployed with a tag that does not exist", async () => {
  expect((await besideGitea("ondelete")).rows[1]).toEqual(["ondelete | ✅ Deployed | 385dd70 | 1/1"]);
});

test("without Chart.lock a change of the README is deployed, and a change of valuesFrom gives no report", async () => {
  const { versions, webhooks } = await besideGitea("vals", "audit");
  expect([versions[1], versions[2]]).toEqual([
    [["vals | ✅ Deployed | eea97d0 | 1/1"]],
    [["vals | ✅ Deployed | 064e34f | 1/1"]],
  ]);
  // The Secret changed between #1 and #2.
  expect(webhooks.slice(1, 3)).toEqual(["GitRepoReady vals eea97d0 #1", "GitRepoReady vals 064e34f #2"]);
});
