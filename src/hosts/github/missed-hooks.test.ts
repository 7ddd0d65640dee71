import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { sampleSettings } from "../../../test/support/samples/settings.ts";
import { hookPollMs, hookMaxAgeMs } from "./missed-hooks.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { createLog } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { startGitHub } from "./start-github.ts";
import { patienceMs } from "../../../test/patience.ts";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(() => github.close());

const startMs = Date.UTC(2026, 10, 23, 12);
const repository = { clone_url: "https://github.com/acme/shop.git" };

/** A delivery as GitHub lists it (openapi: hook-delivery-item). Its guid is also the commit. None of them arrived here. */
function delivery(guid: string, ageMs: number, { event = "check_run", action = "rerequested" } = {}) {
  return { guid, event, action, delivered_at: new Date(startMs - ageMs).toISOString() };
}

function others(length: number, ageMs: number) {
  return Array.from({ length }, (_, index) => delivery(`other-${ageMs}-${index}`, ageMs, { action: "completed" }));
}

/** Ids have 64 bits, which is more than a number holds. */
const firstId = 2n ** 61n + 1n;

/** `deliveries`: the newest first. A step that is in `failing` fails: "app", "page 2", "read GUID" or "write GUID". */
async function started(deliveries: readonly ReturnType<typeof delivery>[], isWorking = true) {
  const clock = new VirtualClock(startMs);
  const { app, privateKey } = github.world.installations;
  const failing = new Set<string>();
  const steps: string[] = [];
  const step = (name: string) => {
    if (failing.has(name)) throw new Error(`${name} fails`);
    steps.push(name);
  };
  const page = (from: number) => {
    step(`page ${from / 100 + 1}`);
    const items = deliveries.map((it, index) => `{"id":${firstId + BigInt(index)},${JSON.stringify(it).slice(1)}`);
    const link = `<${github.url}/app/hook/deliveries?per_page=100&cursor=v1_${from + 100}>; rel="next"`;
    const headers = { "content-type": "application/json", ...(from + 100 < items.length && { link }) };
    return new Response(`[${items.slice(from, from + 100).join()}]`, { headers });
  };
  const registered = { mayWriteChecks: true, hasWebhook: true };
  const requests: string[] = [];
  const { clients } = await startGitHub({
    settings: sampleSettings({ appId: app.id, privateKey, gitHubApiUrl: github.url, app: false }),
    clock,
    log: createLog({ level: "fatal" }),
    metrics: await createMetrics(),
    guardedFetch: () => fetch,
    fetch: async (input) => {
      const { pathname, searchParams } = new URL(input instanceof Request ? input.url : input);
      requests.push(pathname);
      const permissions = registered.mayWriteChecks ? { checks: "write" } : {};
      if (pathname === "/app") return Response.json({ permissions }, { status: failing.has("app") ? 500 : 200 });
      if (!pathname.startsWith("/app/hook/")) return Response.json({ id: 1, token: "token" });
      if (!registered.hasWebhook) return Response.json({ message: "Not Found" }, { status: 404 });
      if (pathname === "/app/hook/deliveries") return page(Number(searchParams.get("cursor")?.slice(3) ?? 0));
      const { guid, event, action } = deliveries[Number(BigInt(pathname.split("/").at(-1)!) - firstId)]!;
      step(`read ${guid}`);
      return Response.json({ request: { payload: { action, repository, [event]: { head_sha: guid } } } });
    },
    isLeader: () => isWorking,
    onPushed: () => {},
    onInstalled: () => {},
    onRerequested: async (_, sha) => step(`write ${sha}`),
  });
  const wakeAt = vi.spyOn(clock, "wakeAt");
  /** Returns the steps that succeeded. A poll has ended when it schedules the next one. */
  const poll = async () => {
    clock.moveTo(clock.now() + hookPollMs);
    await vi.waitUntil(() => wakeAt.mock.lastCall?.[0] === clock.now() + hookPollMs, { timeout: patienceMs, interval: 5 });
    return steps.splice(0);
  };
  const pollFor = async (minutes: number) => {
    const all: string[] = [];
    for (let minute = 0; minute < minutes; minute += 1) all.push(...(await poll()));
    return all;
  };
  return { failing, poll, pollFor, registered, requests, clients };
}

test('"Re-run" requests are found by polling: each once, oldest first, and only recent ones', async () => {
  const { poll } = await started([
    delivery("b", 1_000, { event: "check_suite" }),
    delivery("a", 60_000),
    ...others(1, 60_000),
    delivery("old", 2 * hookMaxAgeMs),
  ]);
  expect(await poll()).toEqual(["page 1", "read a", "write a", "read b", "write b"]);
  expect(await poll()).toEqual(["page 1"]);
});

test("the first poll follows the cursor back for an hour, and the next only to the previous poll", async () => {
  const { poll } = await started([...others(250, 600_000), delivery("a", 900_000), ...others(300, 2 * hookMaxAgeMs)]);
  expect(await poll()).toEqual(["page 1", "page 2", "page 3", "read a", "write a"]);
  expect(await poll()).toEqual(["page 1"]);
});

test.each(["page 2", "read a", "write a"])(
  "if %s fails, other clicks are handled, and the next poll tries again",
  async (name) => {
    const { poll, failing } = await started([delivery("b", 1_000), ...others(150, 600_000), delivery("a", 900_000)]);
    const writes = async () => (await poll()).filter((it) => it.startsWith("write"));
    failing.add(name);
    expect(await writes()).toEqual(["write b"]);
    failing.clear();
    expect(await writes()).toEqual(["write a"]);
  },
);

test("a standby replica does not poll for webhook deliveries", async () => {
  const { poll, requests } = await started([delivery("a", 1_000)], false);
  await poll();
  expect(requests).toEqual([]);
});

test.each([
  { mayWriteChecks: false, hasWebhook: false, count: 2 },
  { mayWriteChecks: false, hasWebhook: true, count: 2 },
  { mayWriteChecks: true, hasWebhook: false, count: 4 },
  { mayWriteChecks: true, hasWebhook: true, count: 62 },
])("the requests of an hour: %j", async ({ count, ...app }) => {
  const { pollFor, registered, requests } = await started([]);
  Object.assign(registered, app);
  await pollFor(60);
  expect(requests).toHaveLength(count);
});

test.each(["mayWriteChecks", "hasWebhook"] as const)("no click is lost if %s becomes true later", async (setting) => {
  const { poll, pollFor, registered } = await started([delivery("a", -61_000)]);
  registered[setting] = false;
  expect(await poll()).toEqual([]);
  registered[setting] = true;
  expect(await pollFor(30)).toContain("write a");
});

test("polling begins as soon as the App writes a check run", async () => {
  const { poll, registered, clients } = await started([delivery("a", -61_000)]);
  registered.mayWriteChecks = false;
  expect(await poll()).toEqual([]);
  registered.mayWriteChecks = true;
  const octokit = await clients.forRepository({ host: "github.com", owner: "acme", name: "shop" }, new AbortController().signal);
  await octokit.rest.checks.create({ owner: "acme", repo: "shop", name: "rollout", head_sha: "a" });
  expect(await poll()).toContain("write a");
});

test("polling continues if the App's permissions cannot be read", async () => {
  const { poll, failing } = await started([delivery("a", 1_000)]);
  failing.add("app");
  expect(await poll()).toContain("write a");
});
