import { expect, onTestFinished, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { writeFleetInterval } from "../../../test/support/kubernetes/fleet-config.ts";
import { startSampleBoard, writeCheckins, writeFleetCounts } from "../../../test/support/samples/board.ts";
import { historyTerminal } from "../../../test/support/samples/history-terminal.ts";
import { sampleHistory } from "../../../test/support/samples/rollout-history.ts";
import { stagedNowMs } from "../../../test/support/samples/staged-histories.ts";
import { checkinAnnotation } from "../../kubernetes/lease-object.ts";
import { statusCommand } from "../status.ts";

const shop = sampleHistory({ lease: "fleet-default/signalman", clusters: ["c1", "c2", "c3"].map((name) => ({ name })) });

/** `run` is running with this check-in interval, and each cluster checked in so many minutes before `nowMs`. */
async function terminal(minutesAgo: Readonly<Record<string, number>>, { intervalMs = 900_000, nowMs = stagedNowMs } = {}) {
  const started = await historyTerminal([shop]);
  const metadata = { name: "signalman", annotations: { [checkinAnnotation]: String(intervalMs) } };
  const spec = { renewTime: new Date(nowMs).toISOString().replace("Z", "000Z") };
  started.objects.create(kinds.lease, { metadata, spec }, { nowMs: 0, namespace: "fleet-default" });
  writeFleetCounts(started.objects, [shop]);
  const times = Object.entries(minutesAgo).map(([name, it]) => [name, Math.max(0, nowMs - it * 60_000)] as const);
  writeCheckins(started.objects, Object.fromEntries(times));
  return started;
}

test("a stage whose clusters are all offline is not shown as deployed", async () => {
  const { shown } = await terminal({ c1: 600, c2: 600, c3: 601 });
  expect(await shown(statusCommand)).toMatch(/offline +0\/3.*\n +offline since 12:30 UTC on 02 Nov: c1, c2, c3$/);
});

test("one offline cluster is named, and does not count as ready. One that is joining is not offline", async () => {
  const { shown, run } = await terminal({ c1: 50, c2: 44, c3: Infinity });
  expect(await shown(statusCommand)).toMatch(/deployed +2\/3.*\n +offline since 21:40 UTC on 02 Nov: c1$/);
  expect(await shown(statusCommand, "--cluster=c1")).toMatch(/offline +0\/1/);
  expect(await shown(statusCommand, "--cluster=c2")).not.toContain("offline");
  expect(JSON.parse((await run(statusCommand, "-ojson")).stdout)).toMatchObject({
    apps: [{ state: "deployed", stages: [{ silentClusters: [{ name: "c1", lastSeenTime: "2026-11-02T21:40:00.000Z" }] }] }],
  });
});

test("a cluster whose redeployed agent never started is offline since the redeploy", async () => {
  const { shown, objects } = await terminal({ c1: 0, c2: 0, c3: 0 }, { intervalMs: 60_000 });
  const place = { namespace: "fleet-default", name: "c1" };
  const conditions = [{ type: "Imported", status: "True", lastUpdateTime: new Date(stagedNowMs - 360_000).toISOString() }];
  const redeployed = { agent: { lastSeen: null }, conditions, summary: { desiredReady: 2, ready: 2 } };
  const write = { nowMs: 0, namespace: place.namespace, subresource: "status" } as const;
  objects.replace(kinds.cluster, { ...objects.find(kinds.cluster, place)!, status: redeployed }, write);
  expect(await shown(statusCommand)).toMatch(/deployed +2\/3.*\n +offline since 22:24 UTC on 02 Nov: c1$/);
});

test("the check-in interval is the one that run has", async () => {
  const { shown } = await terminal({ c1: 6, c2: 4, c3: 0 }, { intervalMs: 60_000 });
  expect(await shown(statusCommand)).toMatch(/offline since 22:24 UTC on 02 Nov: c1$/);
});

test("a longer interval in Fleet's ConfigMap takes precedence", async () => {
  const { objects, shown } = await terminal({ c1: 190, c2: 55, c3: 0 });
  writeFleetInterval(objects, "1h0m0s");
  expect(await shown(statusCommand)).toMatch(/offline since 19:20 UTC on 02 Nov: c1$/);
});

test("the board uses that interval too", async () => {
  const { api, objects } = await terminal({ c1: 190, c2: 55, c3: 0 }, { nowMs: Date.now() });
  writeFleetInterval(objects, "1h");
  const board = await startSampleBoard(api.kubeconfig);
  onTestFinished(() => board.close());
  const view = async () => ((await (await fetch(`${board.url}view.json`)).json()) as { view: unknown }).view;
  await expect.poll(view, { timeout: 20_000 }).toMatchObject({ apps: [{ stages: [{ silentCount: 1 }] }] });
});

test("the board names them too", async () => {
  const { api } = await terminal({ c1: 6, c2: 0, c3: 0 }, { intervalMs: 60_000, nowMs: Date.now() });
  const board = await startSampleBoard(api.kubeconfig);
  onTestFinished(() => board.close());
  const view = async () => ((await (await fetch(`${board.url}view.json`)).json()) as { view: unknown }).view;
  await expect.poll(view, { timeout: 20_000 }).toMatchObject({
    apps: [{ stages: [{ silentCount: 1, present: { ready: 2, total: 3 } }] }],
    caveats: [{ text: expect.stringMatching(/^Offline since \d\d:\d\d UTC on \d\d \w+: c1$/) as string }],
  });
});
