import { expect, test } from "vitest";
import { apps, failsMs } from "../apps/on-call.ts";
import { deploysMs, startWorld } from "../stages/world.ts";

const [broken, fixed] = [{ "apps/web/nothing.yaml": "kind: Nothing\n" }, { "apps/web/nothing.yaml": null }];

/** #2 breaks web, and #3 undoes that. */
async function breakAndFix(names: readonly string[]) {
  const it = await startWorld({ files: apps(...names) });
  await it.merge("Start", { "apps/web/settings.yaml": "size: 1\n" }, deploysMs);
  const first = await it.merge("Break", broken, failsMs);
  await it.merge("Fix", fixed, deploysMs);
  return { it, first };
}

test.each([[["web"]], [["web", "pay"]]])("a change that repeats a reverted one fails alone, among the apps %j", async (names) => {
  const { it, first } = await breakAndFix(names);
  await using _ = it;
  const [told, before] = [await it.toldTo(first.number), it.stage.requested.length];
  expect(told[1]).toBe("failure: Reverted by #3");
  const again = await it.merge("Break again", broken, failsMs);
  expect(await it.stateOn(again.sha)).toMatch(/^failure: .* failed in /);
  expect((await it.toldTo(again.number)).join()).not.toContain("in one rollout");
  await it.merge("Fix again", fixed, deploysMs);
  expect(await it.stateOn(again.sha)).toBe("failure: Reverted by #5");
  expect(await it.toldTo(first.number)).toEqual(told);
  expect(it.stage.requested.slice(before).filter((request) => request.includes(`/statuses/${first.sha}`))).toEqual([]);
});

test("a reverted change fails again if Fleet is rolled back to it", async () => {
  const { it, first } = await breakAndFix(["web", "pay"]);
  await using _ = it;
  it.stage.fleet.setRevision("house", first.sha);
  await it.pass();
  expect((await it.toldTo(first.number))[0]).toMatch(/^❌ A change to web failed/);
});
