import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { sampleSettings } from "../../../test/samples/settings.ts";
import { hooksFetchedMs, hookMissedMs } from "./missed-hooks.ts";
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

/** `deliveries`: the newest first. A step that is in `failing` fails: "page 2", "read GUID" or "write GUID". */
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
  await startGitHub({
    settings: sampleSettings({ appId: app.id, privateKey, gitHubApiUrl: github.url, app: false }),
    clock,
    log: createLog({ level: "fatal" }),
    metrics: await createMetrics(),
    guardedFetch: () => fetch,
    fetch: async (input) => {
      const { pathname, searchParams } = new URL(input instanceof Request ? input.url : input);
      if (pathname === "/app/hook/deliveries") return page(Number(searchParams.get("cursor")?.slice(3) ?? 0));
      const { guid, event, action } = deliveries[Number(BigInt(pathname.split("/").at(-1)!) - firstId)]!;
      step(`read ${guid}`);
      return Response.json({ request: { payload: { action, repository, [event]: { head_sha: guid } } } });
    },
    isWorking: () => isWorking,
    onPushed: () => {},
    onInstalled: () => {},
    onRerequested: async (_, sha) => step(`write ${sha}`),
  });
  const wakeAt = vi.spyOn(clock, "wakeAt");
  /** Returns the steps that succeeded. A poll has ended when it plans the next one. */
  const poll = async () => {
    clock.moveTo(clock.now() + hooksFetchedMs);
    await vi.waitUntil(() => wakeAt.mock.lastCall?.[0] === clock.now() + hooksFetchedMs, { timeout: patienceMs, interval: 5 });
    return steps.splice(0);
  };
  return { failing, poll };
}

test('"Re-run" requests are found by polling: each once, oldest first, and only recent ones', async () => {
  const { poll } = await started([
    delivery("b", 1_000, { event: "check_suite" }),
    delivery("a", 60_000),
    ...others(1, 60_000),
    delivery("old", 2 * hookMissedMs),
  ]);
  expect(await poll()).toEqual(["page 1", "read a", "write a", "read b", "write b"]);
  expect(await poll()).toEqual(["page 1"]);
});

test("the first poll follows the cursor back for an hour, and the next only to the poll before", async () => {
  const { poll } = await started([...others(250, 600_000), delivery("a", 900_000), ...others(300, 2 * hookMissedMs)]);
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
  const { poll } = await started([delivery("a", 1_000)], false);
  expect(await poll()).toEqual([]);
});
