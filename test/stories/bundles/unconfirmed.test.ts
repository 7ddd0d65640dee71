import { expect, test } from "vitest";
import { apps, failsMs } from "../apps/on-call.ts";
import { release, startShop } from "../mishaps/world.ts";
import { chart, deploysMs, startWorld, tags, type World } from "../stages/world.ts";

/** Checks that a pull request's comment, its commit status and `status` give this reason, also after a restart. */
async function expectReason(
  it: Pick<World, "comment" | "toldTo" | "status" | "stage">,
  number: number,
  [reason, sentence]: string[],
) {
  await it.stage.restart(deploysMs);
  const answer = it.status({ pullRequest: number, view: { width: 300 } });
  expect(it.comment(number).toLowerCase()).toContain(`\n${sentence}.\n`.toLowerCase());
  expect((await it.toldTo(number))[1]).toBe(`failure: Not confirmed: ${sentence}`);
  expect(answer.text()).toContain(sentence);
  expect(JSON.stringify(answer.json())).toContain(`"detail":"${sentence}","reason":"${reason}"`);
}

test("a change whose only cluster is deleted does not blame a later change", async () => {
  await using it = await startWorld({ files: chart("cart", { dev: "1", prod: "1" }), stages: { c1: "dev", c2: "prod" } });
  await it.pass(deploysMs);
  it.stage.fleet.setClusterOnline("c2", false);
  await it.merge("Cart", tags("cart", { prod: "2" }), failsMs);
  it.stage.fleet.removeCluster("c2");
  await it.pass();
  expect(it.comment(1)).toContain("\nThe clusters that this change targeted were removed or no longer run its app.\n");
  expect((await it.toldTo(1))[1]).toMatch(/^failure: Not confirmed: the clusters that this change targeted were removed/);
});

test("a change whose lines are removed before it ran", async () => {
  await using it = await startWorld({ files: apps("cart") });
  await it.pass(deploysMs);
  await it.merge("Limit", { "apps/cart/settings.yaml": "limit: 1\n" }, 0);
  await it.merge("Other", { "apps/cart/settings.yaml": null, ...release("cart") }, deploysMs);
  await expectReason(it, 1, ["linesChanged", "a later change modified the same lines or files and may have removed this change"]);
});

test("a change of a shared file that came while there was no cluster", async () => {
  await using it = await startShop();
  for (const cluster of it.clusters) it.fleet.setClusterLabels(cluster, {});
  await it.pass();
  await it.merge("Shared", { "apps/shared/values.yaml": "size: 2\n" }, failsMs);
  it.fleet.setClusterLabels("c2", { stage: "prod" });
  await it.pass();
  await expectReason(it, 2, [
    "noBundle",
    "no cluster was targeted when this change arrived, and no Bundle is known to contain its files",
  ]);
});
