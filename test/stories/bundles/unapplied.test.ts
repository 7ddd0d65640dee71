import { expect, test } from "vitest";
import { app, layouts, several, start, typo } from "./pod-estate.ts";

const unreadable = { "apps/web/fleet.yaml": "targets: [\n" };
const readable = { "apps/web/fleet.yaml": "{}\n" };

test.each(layouts)("%s: a change that is still starting when the next Job fails is deployed", async (_, files) => {
  await using it = await start({ files });
  const { sha, headSha } = await it.merge("Slow", app("web", "slow/shop:2"), 35_000);
  await it.merge("Unreadable", unreadable, 300_000);
  expect([it.rows(1), it.rows(2)]).toEqual([["✅ Deployed"], ["❌ Failed"]]);
  for (const commit of [sha, headSha]) expect(await it.stateOn(commit)).toMatch(/^success: Deployed before/);
  expect(it.writes.filter(({ state }) => state === "failure")).toHaveLength(2);
});

test.each(layouts)("%s: an earlier change keeps its own cause, and gets its own outcome after the fix", async (_, files) => {
  await using it = await start({ files });
  const { sha } = await it.merge("Typo", typo);
  const before = it.comment(1);
  await it.merge("Unreadable", unreadable, 120_000);
  await it.stage.restart(60_000);
  expect([it.comment(1), await it.stateOn(sha)]).toEqual([before, expect.stringMatching(/^pending: Replaced by/)]);
  expect(it.chat().at(-1)!.text).not.toContain("Typo");
  await it.merge("Readable", readable, 1_500_000);
  expect([it.rows(1), await it.stateOn(sha)]).toEqual([["❌ Failed"], expect.stringContaining("cannot be pulled")]);
});

test("chat names the app whose files Fleet cannot read, and not one that was deploying", async () => {
  await using it = await start({ files: several });
  await it.merge("Typo", app("pay", "pay:2.l"));
  await it.merge("Unreadable", unreadable);
  expect(it.chat().at(-1)!.text).toMatch(/^❌ web failed/);
});
