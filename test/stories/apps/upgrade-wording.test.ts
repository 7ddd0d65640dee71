import { expect, onTestFinished, test } from "vitest";
import { type VerdictKind, verdictTexts } from "../../../src/core/message/sentences/verdict-labels.ts";
import { bundles } from "../bundles/estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";

// An upgrade from a version with different wording. upgrade.slow.test.ts does the same with what the releases actually wrote.

const failsMs = 1_800_000;
const gate = { name: "gate", github: { commitStatus: { context: "gate/{{gitRepo.name}}", healthyFor: "20m" } } };
const gitRepos = ["cart", "pay"].map((name) => ({ name, paths: [`apps/${name}`] }));

/**
 * cart has failed, and pay is paused with a pending status. Then Signalman is stopped, and the next version has different
 * wording.
 */
async function startBeforeUpgrade() {
  const it = await startStory({ files: bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1" }), gitRepos });
  await it.stage.notify("gate", { destinations: [gate] });
  it.stage.fleet.setPaused("pay", true);
  await it.merge("Pay 2", bundles({ "apps/pay": "acme/pay:2" }), deploysMs);
  await it.merge("Break cart", { "apps/cart/odd.yaml": "kind: Nothing\n" }, failsMs);
  it.stage.kill();
  const writes: string[] = [];
  it.gitHub.onRequest(({ method, path, body }) => {
    if (method !== "GET" && !path.endsWith("/graphql")) writes.push(JSON.stringify(body));
  });
  return { ...it, writes };
}

type Story = Awaited<ReturnType<typeof startBeforeUpgrade>>;

/** Makes it look as if the stopped version had put "Formerly" before each of its open statuses. */
async function rewordStatuses(it: Story, { keepsNumber }: { keepsNumber: boolean }): Promise<void> {
  const { sha } = it.merges.at(-1)!;
  const open = [...(await it.host.statuses(sha))].filter(([, { state }]) => state !== "success");
  expect(new Set(open.map(([, { state }]) => state))).toEqual(new Set(["pending", "failure"]));
  for (const [context, { state, description }] of open)
    await fetch(`${it.host.apiUrl}/repos/${it.host.fullName}/statuses/${sha}`, {
      method: "POST",
      headers: { authorization: `token ${it.host.token}`, "content-type": "application/json" },
      body: JSON.stringify({ context, state, description: `Formerly ${description}`.slice(0, 140) }),
    });
  const reword = (stream: string) =>
    stream.replace(/(?<="shownText":"(?:pending|failure) )/, "Formerly ").replace(keepsNumber ? "" : /,"wording":\d+/, "");
  const stored = await it.stage.stored();
  await it.stage.store(stored.map(({ spec, ...rest }) => ({ ...rest, spec: { ...spec, streams: spec.streams.map(reword) } })));
  replaceIcon("failed", "🛑");
  it.writes.length = 0;
}

/** Changes how comments are worded from now on. */
function replaceIcon(kind: VerdictKind, icon: string): void {
  const words: { icon: string } = verdictTexts[kind];
  const usual = words.icon;
  onTestFinished(() => void (words.icon = usual));
  words.icon = icon;
}

test("an upgrade posts no status and edits no comment", async () => {
  await using it = await startBeforeUpgrade();
  await rewordStatuses(it, { keepsNumber: false });
  await it.stage.restart(failsMs);
  expect(it.writes).toEqual([]);
  // Every restart compares a pending status with the git host, so the next restart updates its wording.
  await it.stage.restart(failsMs);
  expect(it.writes).toEqual([expect.stringMatching(/^\{"state":"pending"/)]);
});

test("with the same wording, a restart corrects each status whose text differs", async () => {
  await using it = await startBeforeUpgrade();
  await rewordStatuses(it, { keepsNumber: true });
  await it.stage.restart(failsMs);
  const texts = [...(await it.host.statuses(it.merges.at(-1)!.sha)).values()].map(({ description }) => description);
  expect(texts.filter((text) => text.startsWith("Formerly"))).toEqual([]);
  expect(it.headline(2)).toMatch(/^🛑/);
});

test("a failure that spreads after the upgrade is reported", async () => {
  await using it = await startBeforeUpgrade();
  await rewordStatuses(it, { keepsNumber: false });
  await it.stage.restart(failsMs);
  it.stage.fleet.addCluster({ name: "c3" });
  await it.stage.pass(2 * failsMs);
  expect(await it.toldTo(2)).toContainEqual(expect.stringMatching(/^failure: .*cart failed on 3\/3 clusters/));
  expect(it.headline(2)).toMatch(/^🛑/);
});

test("a state that changes during the upgrade is reported", async () => {
  await using it = await startBeforeUpgrade();
  await rewordStatuses(it, { keepsNumber: false });
  it.stage.fleet.setPaused("pay", false);
  await it.stage.pass(deploysMs);
  await it.stage.restart(deploysMs);
  expect(it.headline(1)).toMatch(/^✅ pay 2 is deployed/);
  expect(await it.toldTo(1)).toContainEqual(expect.stringMatching(/^success: pay 2 (?:is )?deployed/));
});

test("a settled comment keeps its wording through later commits, a forced sync and an outage", async () => {
  await using it = await startStory({ files: bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1" }), gitRepos });
  await it.merge("Pay 2", bundles({ "apps/pay": "acme/pay:2" }), 3 * failsMs);
  const settled = it.comment(1);
  replaceIcon("deployed", "🟢");
  await it.stage.restart(deploysMs);
  it.stage.fleet.forceSync("pay");
  await it.stage.pass(deploysMs);
  it.stage.fleet.setHealthy(it.placeOf("pay", "c1"), false);
  await it.stage.pass(failsMs);
  it.stage.fleet.setHealthy(it.placeOf("pay", "c1"), true);
  await it.merge("Cart 2", bundles({ "apps/cart": "acme/cart:2" }), failsMs);
  expect([it.comment(1), it.headline(2)]).toEqual([settled, expect.stringMatching(/^🟢/)]);
});
