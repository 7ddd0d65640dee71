import { expect, test } from "vitest";
import { askHistory, columnsOf } from "../../support/samples/ask-history.ts";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

// The recordings are described in test/recordings/beside-gitea/README.md.

/** The targets and states in a pull request's comment. */
const wordsOf = ({ rows }: BesideGitea, number: number) =>
  rows[number]?.map((it) => it.split(" | ").slice(1, -2).join(" ")).join(", ");
const statesOf = (it: BesideGitea, pullRequest: number) =>
  columnsOf(askHistory("status", it.historiesAt(), { pullRequest }), "STATE").join();
const secondOf = ({ requests }: BesideGitea, commit: string, event: string) =>
  requests.findLast((it) => it.commit.startsWith(commit) && it.event === event)!.ms / 1_000;

test("soon: a wrong tag that is corrected before it turns red is not green", async () => {
  const it = await besideGitea("soon", "history");
  expect([wordsOf(it, 1), statesOf(it, 1), wordsOf(it, 2)]).toEqual([
    "↪️ Superseded by #2; soon (app 1.1.0) is deployed",
    "failed, then superseded",
    "✅ Deployed",
  ]);
  expect(Object.values(it.heads[1]!).join()).toMatch(/^failure/);
});

test("off: a failed change that is switched off elsewhere is not green, for any receiver", async () => {
  const it = await besideGitea("off", "history", "audit");
  const off = [1, 3, 7, 8];
  expect(off.map((number) => wordsOf(it, number))).toEqual(off.map(() => "⚠️ Not confirmed"));
  expect(off.map((number) => statesOf(it, number))).toEqual(["not confirmed", "not confirmed", "removed", "not confirmed"]);
  expect(off.flatMap((number) => Object.values(it.heads[number]!)).join()).not.toContain("success");
  expect(
    it.webhooks
      .filter((line) => line.startsWith("GitRepoReady"))
      .join()
      .match(/#\d/g),
  ).toEqual(["#2", "#4", "#6", "#9"]);
  expect(columnsOf(askHistory("history", it.historiesAt(), { name: "q" }), "OUTCOME")[1]).toBe("failed");
});

test("over: a change to one overlay does not count as a change to the other stages", async () => {
  const it = await besideGitea("over", "divided");
  expect([1, 2, 3, 4].map((number) => wordsOf(it, number))).toEqual([
    "dev ✅ Deployed; later changed by #2",
    "dev ✅ Deployed; later changed by #4, test ✅ Deployed, prod ✅ Deployed",
    "prod ↪️ Superseded by #5; 450bad7 is deployed",
    "dev ✅ Deployed",
  ]);
  expect([3, 4].map((number) => statesOf(it, number))).toEqual([
    "no changes,no changes,failed, then superseded",
    "deployed,no changes,no changes",
  ]);
  const status = askHistory("status", it.historiesAt(), { name: "over" });
  expect(columnsOf(status, "TITLE")).toEqual(["#4 1.2.0 on dev", "#2 1.1.0 everywhere", "#5 Prod: fix the file name"]);
  expect(status.text()).toContain("test is 1 version behind dev:\n  app:1.2.0 (test runs 1.1.0)");
});

test("edits: a setting that is tuned or moved stays deployed", async () => {
  const it = await besideGitea("edits", "history");
  expect([1, 8, 10].map((number) => `${wordsOf(it, number)}: ${statesOf(it, number)}`)).toEqual([
    "↩️ Reverted by #2: reverted",
    "✅ Deployed; later changed by #9: deployed, later changed",
    "✅ Deployed; later changed by #11: deployed, later changed",
  ]);
});

test("deps: a wrong dependsOn is reported within a minute, although no id changes", async () => {
  const it = await besideGitea("deps");
  const told = it.requests.find(({ request }) => request.url.endsWith("/issues/1/comments"))!;
  expect(JSON.stringify(told.request.body)).toContain("bundle database does not exist");
  expect(told.ms - it.requests.find(({ commit }) => commit.startsWith("6a280e7"))!.ms).toBeLessThan(45_000);
  expect([1, 2, 3].map((number) => wordsOf(it, number))).toEqual([
    "↪️ Superseded by #3; 236b41f is deployed",
    "✅ Deployed, after #3",
    "✅ Deployed",
  ]);
});

test("loop: the history blames the change that crashed, as its comment does", async () => {
  const it = await besideGitea("loop", "history");
  const histories = it.historiesAt(secondOf(it, "49e55e0", "GitRepoFailed"));
  const history = askHistory("history", histories);
  expect(columnsOf(history, "CHANGES", "OUTCOME").slice(0, 2)).toEqual(["#2 | blocked", "#1 | degraded"]);
  expect(history.json()).toMatchObject({ histories: [{ figures: { failures: 1 } }] });
  expect([1, 2].flatMap((pullRequest) => columnsOf(askHistory("status", histories, { pullRequest }), "STATE"))).toEqual([
    "degraded",
    "blocked",
  ]);
});

test("vers: each cluster has its own version", async () => {
  const it = await besideGitea("vers", "history");
  const histories = it.historiesAt(secondOf(it, "3265602", "GitRepoReady"));
  expect(["dev", "prod1"].flatMap((cluster) => columnsOf(askHistory("status", histories, { cluster }), "VERSION"))).toEqual([
    "app:1.1.0",
    "app:1.0.0",
  ]);
  const stages = ["dev | app:1.1.0", "test | app:1.0.0", "prod | app:1.0.0"];
  expect(columnsOf(askHistory("status", histories), "STAGE", "VERSION")).toEqual(stages);
  expect(it.requests.filter(({ request }) => JSON.stringify(request.body).includes(": app `1.0.0` → `1.1.0`"))).toHaveLength(3);
});

test("tags: a key that the chart does not read is reported only as set in values", async () => {
  const status = askHistory("status", (await besideGitea("tags", "divided")).historiesAt(), { view: { width: 160 } });
  expect(status.text().match(/1\.4\.0(?! on dev).{0,16}/g)).toEqual(["1.4.0 (set in values)"]);
});

test("ren: two folders of one GitRepo are two apps", async () => {
  const status = askHistory("status", (await besideGitea("ren", "history")).historiesAt());
  expect(columnsOf(status, "APP", "VERSION", "TITLE")).toEqual(["cart | app:2 | #1 cart: 2", "pay | app:1 | Begin"]);
});
