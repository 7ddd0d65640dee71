import { expect, test } from "vitest";
import { verdictOf } from "../../../simulator/world/comment-table.ts";
import { recordedObjects } from "../../support/workloads/recorded.ts";
import { app, apply, layouts, one, plain, several, start, typo } from "./pod-estate.ts";

const corrected = app("web", "shop:2.4.1");
const listed = (it: Awaited<ReturnType<typeof start>>) =>
  it.stage.webhooks.map((body) => JSON.parse(body).text?.replaceAll(/ @\w+/g, "")).filter(Boolean);

test.each(layouts)("%s: a wrong tag that its Pods showed gets no success, and keeps its cause", async (_, files) => {
  await using it = await start({ files });
  const { sha, headSha } = await it.merge("Typo", typo, 50_000);
  await it.merge("Corrected", corrected, 0);
  await it.stage.restart(120_000);
  expect(plain(verdictOf(it.comment(1)))).toMatch(
    /^↪️ This change to (\w+) was superseded on c1 and c2 by #2; \1 \(shop 2.4.1\) is deployed$/,
  );
  expect(plain(it.comment(1))).toContain("image shop:2.4.l cannot be pulled: not found");
  for (const commit of [sha, headSha]) expect(await it.stateOn(commit)).toBe("failure: Failed, then superseded by #2");
  expect(listed(it)).toEqual(["GitRepoReady #2"]);
});

test.each(layouts)("%s: without access to Pods, it passes like any quick bump, but has no check mark", async (_, files) => {
  await using it = await start({ files, workloadAccess: undefined });
  const { headSha } = await it.merge("Typo", typo, 50_000);
  await it.merge("Corrected", corrected);
  expect(it.rows(1).map(plain)).toEqual([expect.stringMatching(/^↪️ Superseded by #2; \w+ \(shop 2.4.1\) is deployed$/)]);
  expect([await it.stateOn(headSha), listed(it)]).toEqual([expect.stringMatching(/^success/), ["GitRepoReady #1 #2"]]);
});

test("a push that Fleet skipped gets its own status if it had a problem, so that wait does not pass", async () => {
  await using it = await start({ files: several });
  const sha = await it.host.git.commit(typo, { message: "Typo" });
  await it.merge("Pay", app("pay", "pay:2"), 50_000);
  await it.merge("Corrected", corrected);
  expect(await it.stateOn(sha)).toBe("failure: Failed, then superseded by #2");
});

test("a change whose Pods had an error is deployed if it eventually runs", async () => {
  await using it = await start({ files: one });
  it.stage.downstream.objects = recordedObjects("secret");
  const { headSha } = await it.merge("Needs a Secret", app("web", "slow/shop:2"), 45_000);
  expect(it.rows(1)).toEqual(["⚠️ Cannot start"]);
  await it.stage.pass(300_000);
  expect([it.rows(1), await it.stateOn(headSha)]).toEqual([["✅ Deployed"], expect.stringMatching(/^success/)]);
  expect(it.comment(1)).not.toContain("Secret db");
});

test("a Pod error is the first line, names only the affected app, and has each name once", async () => {
  await using it = await start({ files: several });
  it.stage.downstream.objects = recordedObjects("crash");
  await apply(it, { ...app("web", "nowhere/web:2"), ...app("pay", "pay:2") });
  await it.stage.pass(30_000);
  const [, heading, , quote] = plain(it.comment(1)).split("\n");
  expect([heading, quote]).toEqual(["### ⚠️ web 2 is crashing on c1 and c2", "> exit code 1 (seen on c1)"]);
});

test("the first of two wrong tags keeps its own cause", async () => {
  await using it = await start({ files: one });
  await it.merge("Typo", typo);
  await it.merge("Another", app("web", "shop:2.5.l"));
  await it.merge("Corrected", corrected);
  expect([1, 2].map((number) => /shop:\S+ cannot/.exec(plain(it.comment(number)))?.[0])).toEqual([
    "shop:2.4.l cannot",
    "shop:2.5.l cannot",
  ]);
});
