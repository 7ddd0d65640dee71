import { describe, expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { historyTerminal } from "../../../test/support/samples/history-terminal.ts";
import { sampleCommit, sampleHistory, samplePastRollout } from "../../../test/support/samples/rollout-history.ts";
import { stagedNowMs } from "../../../test/support/samples/staged-histories.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { historyCommand } from "../history.ts";
import { statusCommand } from "../status.ts";

const options = { nowMs: 0, namespace: "fleet-default" };
const forbidden = { kind: "status", code: 403, reason: "Forbidden", message: "forbidden" } as const;

describe("whether run is running", () => {
  const written = (gitRepo: string, lease: string) => sampleHistory({ gitRepo, lease: `fleet-default/${lease}` });

  async function terminal(histories: readonly RolloutHistory[], secondsAgo: Readonly<Record<string, number>>) {
    const started = await historyTerminal(histories);
    for (const [name, seconds] of Object.entries(secondsAgo)) {
      const spec = { renewTime: new Date(stagedNowMs - seconds * 1_000).toISOString().replace("Z", "000Z") };
      started.objects.create(kinds.lease, { metadata: { name }, spec }, options);
    }
    return started;
  }

  test("all output begins with the time when it was last seen", async () => {
    const { shown, run } = await terminal([written("shop", "signalman")], { signalman: 480 });
    const top = /^Signalman was last seen at 2026-11-02 22:22:00 UTC, 8 min ago\. The data below is from that\s+time/;
    expect(await shown(statusCommand)).toMatch(top);
    expect(await shown(statusCommand, "--pull-request=1")).toMatch(top);
    expect(await shown(historyCommand, "shop")).toMatch(top);
    expect(JSON.parse((await run(statusCommand, "-ojson")).stdout)).toMatchObject({
      notRunning: [{ lease: "fleet-default/signalman", lastSeenTime: "2026-11-02T22:22:00.000Z" }],
    });
  });

  const { current } = sampleHistory();
  const removed = { ...written("old", "signalman-shard-old"), current: { ...current, state: "removed" } } as const;
  test.each([
    ["59 s are no absence", [], { signalman: 59 }, /^APP/],
    ["a Lease that is gone", [], {}, /^Signalman is not running: its Lease fleet-default\/signalman does not exist/],
    [
      "one shard",
      [written("pay", "signalman-shard-eu")],
      { signalman: 1, "signalman-shard-eu": 60 },
      /^Signalman shard eu was last seen .* data for\s+pay\s+is/,
    ],
    ["a retired shard's removed GitRepo needs no writer", [removed], { signalman: 1 }, /^APP/],
  ])("%s", async (_, others, leases, top) => {
    const { shown } = await terminal([written("shop", "signalman"), ...others], leases);
    expect(await shown(statusCommand)).toMatch(top);
  });

  test("a user who may not get the Lease gets a note, and still gets the output", async () => {
    const { run, api } = await terminal([written("shop", "signalman")], { signalman: 1 });
    api.faults.add({ fault: forbidden, when: (it) => it.kind?.plural === "leases" });
    expect(await run(statusCommand)).toEqual({
      exitCode: 0,
      stdout: expect.stringMatching(/^APP/) as string,
      stderr: expect.stringMatching(/cannot check whether Signalman is running.*\n.*signalman-lease-reader/) as string,
    });
  });
});

test.each([
  ["25 s after its webhook", 25, sampleCommit(3), false],
  ["three minutes after its webhook", 180, sampleCommit(3), true],
  ["just after the webhook of another", 25, sampleCommit(4), true],
])(
  "a commit that is missing from the history is mentioned only if it is not new: %s",
  async (_, seconds, webhookCommit, isMentioned) => {
    const { objects, shown } = await historyTerminal([sampleHistory()]);
    const lastWebhookTime = new Date(stagedNowMs - seconds * 1_000).toISOString();
    const inFleet = { commit: sampleCommit(3), webhookCommit, lastWebhookTime, readyClusters: 3, desiredReadyClusters: 3 };
    const created = objects.create(kinds.gitRepo, { metadata: { name: "shop" } }, options);
    objects.replace(kinds.gitRepo, { ...created, status: inFleet }, { ...options, subresource: "status" });
    expect((await shown(statusCommand)).includes("behind Fleet")).toBe(isMentioned);
  },
);

test.each([
  ["failed", { branch: "main", revision: sampleCommit(1) }, true],
  ["deployed", { branch: "main", revision: "v1" }, true],
  ["failed", { revision: sampleCommit(1) }, false],
  ["failed", { branch: "main" }, false],
] as const)("a %s stage shows whether Fleet ignores its revision: %j", async (outcome, spec, isIgnored) => {
  const rollouts = [samplePastRollout(3, { outcome }), samplePastRollout(1)];
  const { objects, shown } = await historyTerminal([sampleHistory({ rollouts })]);
  objects.create(kinds.gitRepo, { metadata: { name: "shop" }, spec }, options);
  for (const format of ["-owide", "-ojson"])
    expect((await shown(statusCommand, format)).includes("are set, so Fleet deploys the branch")).toBe(isIgnored);
});

const staged = [
  sampleHistory({ target: "staging", clusters: [{ name: "berlin" }, { name: "b2" }, { name: "b3" }] }),
  sampleHistory({
    target: "prod",
    targetIndex: 1,
    clusters: [{ name: "Lisbon", key: "fleet-default/c-m-7x" }, { name: "l2" }, { name: "l3" }],
  }),
];

/** `unready` has a resource that is not ready. Fleet counts `readyClusters` of the six. */
async function withFleet(histories: readonly RolloutHistory[], readyClusters: number, unready = "", more: object = {}) {
  const started = await historyTerminal(histories);
  const counts = ["berlin", "b2", "b3", "c-m-7x", "l2", "l3"].map((it) => [
    `fleet-default/${it}`,
    { desiredReady: 2, ready: it === unready ? 1 : 2 },
  ]);
  const counted = { desiredReadyClusters: 6, readyClusters, perClusterResourceCounts: Object.fromEntries(counts) as object };
  const gitRepo = started.objects.create(kinds.gitRepo, { metadata: { name: "shop" } }, options);
  started.objects.replace(kinds.gitRepo, { ...gitRepo, status: { ...counted, ...more } }, { ...options, subresource: "status" });
  const states = async (...args: string[]) =>
    [...(await started.shown(statusCommand, "-o", "wide", ...args)).matchAll(/ago +(.*?) +Change/g)].map((it) =>
      it[1]?.replaceAll(/ +/g, " "),
    );
  return { ...started, states };
}

describe("the counts are Fleet's current ones, or absent", () => {
  test.each([
    ["all is well", staged, 6, "", ["deployed 3/3", "deployed 3/3"]],
    ["a crash loop", [sampleHistory()], 5, "l2", ["not ready 5/6"]],
    ["a crash loop on one target", staged, 5, "c-m-7x", ["deployed 3/3", "not ready 2/3"]],
    ["trouble that Fleet shows on no cluster", staged, 5, "", ["not up to date", "not up to date"]],
  ])("%s", async (...[, histories, ready, unready, expected]) => {
    expect(await (await withFleet(histories, ready, unready)).states()).toEqual(expected);
  });

  test.each([
    ["a poll that failed", "Current", "deployed 3/3"],
    ["a Job that failed", "Failed", "not up to date 3/3"],
  ])("after %s, and a poll that succeeds", async (_, gitJobStatus, expected) => {
    const conditions = [
      { type: "Stalled", status: "True", message: "connection refused" },
      { type: "GitPolling", status: "True" },
    ];
    expect(await (await withFleet(staged, 6, "", { gitJobStatus, conditions })).states()).toEqual([expected, expected]);
  });

  test("a user who may not list GitRepos gets none", async () => {
    const { api, states } = await withFleet(staged, 6);
    api.faults.add({ fault: forbidden, when: (it) => it.kind?.plural === "gitrepos" });
    expect(await states()).toEqual(["deployed", "deployed"]);
  });
});

describe("what runs on a cluster", () => {
  test("is found by each of its names, with the cluster's own health", async () => {
    const { states } = await withFleet(staged, 5, "c-m-7x");
    for (const args of [["lisbon"], ["--cluster=c-m-7x"], ["shop", "--cluster", "fleet-default/c-m-7x"]])
      expect(await states(...args)).toEqual(["not ready 0/1"]);
    expect(await states("l2")).toEqual(["deployed 1/1"]);
  });

  test("differs from its stage if the cluster was excluded, or deployed a commit that fails elsewhere", async () => {
    const rollouts = [samplePastRollout(3, { outcome: "failed" }), samplePastRollout(1)];
    const { shown } = await historyTerminal([
      sampleHistory({ clusters: [{ name: "berlin", isBehind: true }] }),
      sampleHistory({ gitRepo: "pay", rollouts, clusters: [{ name: "berlin" }] }),
      sampleHistory({ gitRepo: "earlier" }),
    ]);
    expect(await shown(statusCommand, "berlin")).toMatchInlineSnapshot(`
      "Apps on cluster berlin:
      APP   RUNNING  STATE            TITLE
      pay   512572f  failed           Change 3 (#3)
        for 10 h: 1/3 clusters failed: c1: Deployment.apps "web": spec.selector: field is immutable
        berlin was healthy on this commit when the stage failed
      shop  unknown  waiting 78b3ba1
        berlin was excluded and may be running an older commit
      Some apps may be missing: the cluster list is incomplete for 1 stage."
    `);
    expect(await shown(statusCommand, "--cluster=berln")).toMatchInlineSnapshot(`
      "signalman status: no history includes the cluster berln. Did you mean berlin?
      exit 1"
    `);
  });
});
