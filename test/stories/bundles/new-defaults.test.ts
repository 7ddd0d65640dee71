import { describe, expect, test } from "vitest";
import { bundles, startEstate } from "./estate.ts";

// Up to 0.6.0, omitting `scope` and `announceFailures` meant `gitRepo` and `false`, and the chart could set the other values.
// The stored streams do not record either setting, so the upgrade equals a restart with both fields removed.

const failsMs = 1_800_000;
const broken = { "apps/cart/odd.yaml": "kind: Nothing\n" };
const former = { scope: "gitRepo", announceFailures: false };
const explicit = { scope: "apps", announceFailures: true };

/** `settings` apply until `upgrade` is called. */
async function start(settings: { scope: string; announceFailures: boolean }, unchanged = "report") {
  const files = bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1" });
  const it = await startEstate({ files, hasStages: true, isSilent: true });
  const specWith = ({ scope, announceFailures }: Partial<typeof settings>) => ({
    ...it.spec,
    destinations: [
      { name: "status", unchanged, github: { commitStatus: { ...(scope !== undefined && { scope }) } } },
      { name: "pr", unchanged, github: { pullRequestComment: { ...(announceFailures !== undefined && { announceFailures }) } } },
    ],
  });
  await it.stage.notify("team", specWith(settings));
  const writes: string[] = [];
  it.gitHub.onRequest(({ method, path, body }) => {
    if (method !== "GET" && !path.endsWith("/graphql")) writes.push(JSON.stringify(body));
  });
  const upgrade = async () => {
    it.stage.kill();
    it.stage.applyNotification("team", specWith({}));
    writes.length = 0;
    await it.stage.restart(failsMs);
  };
  const countComments = (number: number) => it.gitHub.comments(it.host.fullName, number).length;
  return { ...it, writes, upgrade, countComments };
}

type Story = Awaited<ReturnType<typeof start>>;

const pay = (version: number) => bundles({ "apps/pay": `acme/pay:${version}` });

async function breakInStaging(it: Story): Promise<void> {
  await it.merge("Pay 2", pay(2));
  it.stage.fleet.setHealthy(it.placeOf("pay", "c1"), false);
  await it.stage.pass(failsMs);
}

const states: Readonly<Record<string, (it: Story) => Promise<unknown>>> = {
  "a success": (it) => it.merge("Pay 2", pay(2), failsMs),
  "a failure": (it) => it.merge("Break cart", broken, failsMs),
  "a deployed change that became unready": breakInStaging,
  "a paused GitRepo": async (it) => {
    it.stage.fleet.setPaused("house", true);
    await it.merge("Pay 2", pay(2), failsMs);
  },
};

describe.each(["report", "skip"])("with unchanged: %s", (unchanged) => {
  test.each(Object.entries(states))("the new defaults write nothing after %s", async (_, reach) => {
    await using it = await start(former, unchanged);
    await reach(it);
    await it.upgrade();
    expect(it.writes).toEqual([]);
  });
});

test.each(Object.entries(states))("removing the explicit values writes nothing after %s", async (_, reach) => {
  await using it = await start(explicit, "skip");
  await reach(it);
  await it.upgrade();
  expect(it.writes).toEqual([]);
});

test("a failure that the comment already shows is not announced by a later edit", async () => {
  await using it = await start(former);
  it.stage.fleet.setClusterOnline("c2", false);
  await it.merge("Pay 2", pay(2));
  it.stage.fleet.setHealthy(it.placeOf("pay", "c1"), false);
  await it.stage.pass(failsMs);
  const before = it.rows(1);
  await it.upgrade();
  it.stage.fleet.setClusterOnline("c2", true);
  await it.stage.pass(failsMs);
  expect(before).toContainEqual(expect.stringMatching(/^staging ❌/));
  expect(before).not.toContainEqual(expect.stringMatching(/^prod ✅/));
  expect(it.rows(1).toSorted()).toEqual([expect.stringMatching(/^prod ✅/), expect.stringMatching(/^staging ❌/)]);
  expect(it.countComments(1)).toBe(1);
});

test("by default, a deployed change that becomes unready is announced", async () => {
  await using it = await start(former);
  await it.upgrade();
  await breakInStaging(it);
  expect(it.countComments(1)).toBe(2);
});

test("a change that was red for another app's failure gets its own outcome", async () => {
  await using it = await start(former);
  await it.merge("Break cart", broken, failsMs);
  const { sha } = await it.merge("Pay 2", pay(2), failsMs);
  await it.upgrade();
  expect(await it.stateOn(sha)).toBe("success: pay 2 is deployed to c1,success: pay 2 is deployed to c2");
  expect(it.writes.filter((write) => !write.startsWith('{"state":"success"'))).toEqual([]);
});

test("by default, a change beside an app that broke before the upgrade gets a success", async () => {
  await using it = await start(former);
  const culprit = await it.merge("Break cart", broken, failsMs);
  await it.upgrade();
  const { sha } = await it.merge("Pay 2", pay(2), failsMs);
  const getStates = async (commit: string) => [...(await it.host.statuses(commit)).values()].map(({ state }) => state);
  expect([await getStates(culprit.sha), await getStates(sha)]).toEqual([
    ["failure", "failure"],
    ["success", "success"],
  ]);
});

test("with order: every, a stored message keeps the statuses of its apps over a restart", async () => {
  const files = bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1" });
  await using it = await startEstate({ files, isSilent: true });
  await it.stage.notify("team", { destinations: [{ name: "status", order: "every", github: { commitStatus: {} } }] });
  await it.merge("Break cart", broken, failsMs);
  const { front } = it.stage;
  it.stage.front = async ({ url }, pass) =>
    url.pathname.includes("/statuses") ? new Response("", { status: 503 }) : await pass();
  const { sha, headSha } = await it.merge("Pay 2", pay(2), failsMs);
  it.stage.front = front;
  await it.stage.restart(failsMs);
  expect([await it.stateOn(sha), await it.stateOn(headSha)]).toEqual(Array(2).fill(expect.stringMatching(/^success: pay 2/)));
});
