import { afterEach, beforeEach, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../simulator/faces/github-api-under-test.ts";
import { sampleSettings } from "../../test/samples/settings.ts";
import { limits } from "../core/limits.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { createLog } from "../telemetry/log.ts";
import { createMetrics } from "../telemetry/metrics.ts";
import { startGitHub } from "./start-github.ts";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(() => github.close());

const startMs = Date.UTC(2026, 10, 23, 12);
const repository = { clone_url: "https://github.com/acme/shop.git" };
/** As GitHub lists them (openapi: hook-delivery-item), the newest first; none of them arrived here. */
const deliveries = [
  {
    id: 4,
    guid: "suite",
    event: "check_suite",
    action: "rerequested",
    ageMs: 1_000,
    payload: { check_suite: { head_sha: "b" } },
  },
  { id: 3, guid: "run", event: "check_run", action: "rerequested", ageMs: 60_000, payload: { check_run: { head_sha: "a" } } },
  { id: 2, guid: "push", event: "push", action: null, ageMs: 60_000, payload: {} },
  { id: 1, guid: "old", event: "check_run", action: "rerequested", ageMs: 2 * limits.hookMissedMs, payload: {} },
];

async function started(isWorking: () => boolean) {
  const clock = new VirtualClock(startMs);
  const { app, privateKey } = github.world.installations;
  const asked: string[] = [];
  const rerun: string[] = [];
  await startGitHub({
    settings: sampleSettings({ appId: app.id, privateKey, gitHubApiUrl: github.url, app: false }),
    clock,
    log: createLog({ level: "fatal" }),
    metrics: await createMetrics(),
    guardedFetch: () => fetch,
    fetch: async (input, init) => {
      const { pathname } = new URL(input instanceof Request ? input.url : input);
      const [, id] = /^\/app\/hook\/deliveries(?:\/(\d+))?$/.exec(pathname) ?? [null];
      if (id === null) return await fetch(input, init);
      asked.push(pathname);
      const listed = deliveries.map((it) => ({ ...it, delivered_at: new Date(startMs - it.ageMs).toISOString() }));
      const one = listed.find((it) => String(it.id) === id);
      return Response.json(
        one === undefined ? listed : { ...one, request: { payload: { action: one.action, repository, ...one.payload } } },
      );
    },
    isWorking,
    onPushed: () => {},
    onInstalled: () => {},
    onRerequested: ({ name }, sha) => rerun.push(`${name} ${sha}`),
  });
  const minute = async () => {
    clock.moveTo(clock.now() + limits.hooksFetchedMs);
    await new Promise((resolve) => setTimeout(resolve, 200));
  };
  return { asked, rerun, minute };
}

test('"Re-run" requests are found by polling: each once, oldest first, and only recent ones', async () => {
  const { asked, rerun, minute } = await started(() => true);
  await minute();
  expect(rerun).toEqual(["shop a", "shop b"]);
  await minute();
  expect(rerun).toHaveLength(2);
  expect(asked).toEqual(["/app/hook/deliveries", "/app/hook/deliveries/3", "/app/hook/deliveries/4", "/app/hook/deliveries"]);
});

test("a standby replica does not poll for webhook deliveries", async () => {
  const { asked, minute } = await started(() => false);
  await minute();
  expect(asked).toEqual([]);
});
