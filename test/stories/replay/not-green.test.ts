import { expect, test } from "vitest";
import { besideGitea } from "./beside-gitea.ts";
import { replayed } from "./replayed.ts";

const words = (rows: readonly string[] = []) => rows.map((it) => it.split(" | ")[1]);

test("corrected: a wrong tag and a crash that are corrected within two minutes have no check mark", async () => {
  const { rows } = await besideGitea("corrected");
  expect([1, 3, 5].flatMap((number) => words(rows[number]))).toEqual([
    "↪️ Superseded by #2; cart 2.0.0 is deployed",
    "↪️ Superseded by #4; wiki 1.0.0 is deployed",
    "↪️ Superseded by #6; cart 2.0.0 is deployed",
  ]);
});

test("unwanted: an app that is switched off before it ran is not green, and a misspelt dependsOn fails", async () => {
  const { rows, versions, heads } = await besideGitea("unwanted");
  expect([3, 8].flatMap((number) => words(rows[number]))).toEqual(["⚠️ Not confirmed", "❌ Failed"]);
  expect(Object.values(heads[3]!).join()).not.toContain("success");
  expect(Object.values(heads[8]!).join()).toMatch(/^failure: .* dependsOn: bundle cart does not exist on the cluster$/);
  // #5 fails after #6 has arrived. Its fix, #7, changes only the Bundle, and gets its own deadline.
  expect(versions[5]!.flatMap(words)).toContain("❌ Failed");
  expect(words(rows[7])).toEqual(["✅ Deployed"]);
  expect(JSON.stringify(versions[7] ?? [])).not.toContain("Failed");
});

test("platform: the same unschedulable change is replaced on each stage", async () => {
  const { rows } = await besideGitea("platform", "targets");
  expect(words(rows[37])).toEqual([expect.stringMatching(/^↪️ Superseded by #/)]);
  expect(words(rows[10]).join()).not.toContain("✅");
});

test("outage: only the commit that Fleet cannot clone fails", async () => {
  const { requests, versions } = await besideGitea("outage", "audit");
  const refused = requests.filter((it) => JSON.stringify(it.request.body).includes("connection refused"));
  const statuses = refused.filter((it) => it.destination === "status").map((it) => it.request.url.split("/").at(-1)!.slice(0, 7));
  expect(statuses).toEqual(["27832bb", "da3bc90"]);
  expect(JSON.stringify(requests.filter((it) => it.commit.startsWith("27832bb")))).not.toContain("which contains this commit");
  expect(versions[3]!.flatMap(words)).toEqual(["✅ Deployed"]);
  expect(versions[2]!.flatMap(words).join()).not.toContain("in one rollout");
  const failed = refused.find((it) => it.destination === "audit");
  expect(failed!.request.body).toMatchObject({ data: { pullRequests: [{ number: 4 }] } });
});

test("a commit that is still settling when the next one's Job is rejected is deployed", async () => {
  const timing = { settle: "15s", errorGrace: "6s" };
  const { statuses } = await replayed("refused/0.16.1-63-job-refused.jsonl.gz", { timing, gitHubConfirms: true });
  const last = statuses.findLast((it) => it.sha.startsWith("93c6056"));
  expect(last).toMatchObject({ state: "success", description: "Deployed before b7fd063, which failed" });
});
