import { describe, expect, test } from "vitest";
import { cluster, gitRepo, notification } from "../../../../bench/rollout-objects.ts";
import { projectCluster } from "../../../../src/core/fleet/project-cluster.ts";
import { type CoreInput, step } from "../../../../src/core/step.ts";
import { CorePlayer } from "../../../support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../support/samples/rollout-inputs.ts";
import { ShopStory } from "../../../support/samples/shop-story.ts";

const minuteMs = 60_000;
const dayMs = 1_440 * minuteMs;
const shop = { gitRepo: "shop", commit: "a".repeat(40), repo: "https://git.example.com/acme/shop.git", clusters: ["c0"] };
const down = { kind: "retry", notBeforeMs: 0, endpointUntilMs: 0, reason: "503" } as const;

function notify(events: readonly string[], more: object = {}): CoreInput {
  const object = notification([{ name: "hook", events, webhook: { url: "https://old.example.com" }, ...more }]);
  return { kind: "notification", change: { kind: "put", object } };
}

const deliveredBy = ({ notes }: CorePlayer) => notes.flatMap((it) => (it.kind === "delivered" ? [it.message] : []));

test("a queued bundle event is dropped when its destination no longer subscribes to it", () => {
  const player = new CorePlayer(notify(["BundleDrifted"]), ...modifiedRollout(shop));
  player.outcome = down;
  player.pass(5 * minuteMs);
  player.pass(5 * minuteMs, notify(["GitRepoReady"], { webhook: { url: "https://new.example.com" } }));
  player.outcome = { kind: "delivered" };
  player.pass(30 * minuteMs);
  expect(deliveredBy(player)).toEqual([]);
});

test("a deployment made while the GitRepo was muted is not reported afterwards", () => {
  const story = new ShopStory({ events: ["BundleDeployed"] });
  story.shown = { suspended: true };
  story.pass(minuteMs);
  story.push("second");
  story.pass(7 * dayMs);
  story.shown = {};
  story.pass(5 * minuteMs);
  expect(story.told).toEqual([]);
});

describe("a GitRepo's deletion", () => {
  test("is reported once, whatever the state of its targets", () => {
    const events = ["GitRepoReady", "GitRepoRemoved"];
    const destinations = [{ name: "hook", order: "every", events, webhook: { url: "https://x.example.com" } }];
    const targets = ["c0", "c1"].map((clusterName) => ({ name: clusterName, match: { clusterName } }));
    const story = new ShopStory({ spec: { destinations, targets } });
    story.push("second");
    story.deployment("c0", {}, "applied");
    story.pass(5 * minuteMs);
    story.remove("GitRepo", "shop");
    story.pass(minuteMs);
    expect(story.told).toEqual(["c1: GitRepoReady second", expect.stringMatching(/^GitRepoRemoved /)]);
  });

  test.each([
    ["it is no longer selected", { labels: {} }],
    ["it is muted", { suspended: true }],
  ])("is not reported if %s", (_, shown) => {
    const gitRepos = { selector: { matchLabels: { team: "shop" } } };
    const story = new ShopStory({ events: ["GitRepoRemoved"], spec: { gitRepos }, shown: { labels: { team: "shop" } } });
    story.shown = { labels: { team: "shop" }, ...shown };
    story.pass(10 * minuteMs);
    story.remove("GitRepo", "shop");
    story.pass(minuteMs);
    expect(story.told).toEqual([]);
  });

  describe("while its Notification is suspended", () => {
    const asked = (
      suspend: boolean,
      { order = "latest", ...spec }: { order?: string; targets?: readonly object[] } = {},
    ): CoreInput => {
      const events = ["GitRepoFailed", "GitRepoRemoved"];
      const object = notification([{ name: "hook", order, events, webhook: { url: "https://x.example.com" } }]);
      return { kind: "notification", change: { kind: "put", object: { ...object, spec: { ...object.spec, suspend, ...spec } } } };
    };
    const gone = (recordKind: "GitRepo" | "Bundle" | "BundleDeployment", uid: string): CoreInput => {
      return { kind: "fleet", change: { kind: "remove", recordKind, uid } };
    };
    const events = (player: CorePlayer) => deliveredBy(player).map((it) => it.event);

    test("is reported on resume, even by another process", () => {
      const player = new CorePlayer(asked(false), ...put(gitRepo(shop), "shop"));
      player.pass(minuteMs, asked(true));
      player.pass(minuteMs, gone("GitRepo", "shop"));
      player.restart(asked(true));
      player.pass(minuteMs, asked(false));
      expect(events(player)).toEqual(["GitRepoRemoved"]);
    });

    test("is reported with the queued messages if deletion and resume happen while no process runs", () => {
      const order = "every";
      const player = new CorePlayer(asked(false, { order }), ...put(cluster("c0"), "c0"), ...modifiedRollout(shop));
      player.outcome = down;
      player.pass(10 * minuteMs);
      player.pass(minuteMs, asked(true, { order }));
      player.outcome = { kind: "delivered" };
      player.restart(asked(false, { order }));
      player.pass(10 * minuteMs);
      expect(events(player).toSorted()).toEqual(["GitRepoFailed", "GitRepoRemoved"]);
    });

    test("is reported even if the GitRepo had no bundles on resume", () => {
      const targets = [{ name: "prod", match: { clusterName: "c0" } }];
      const player = new CorePlayer(asked(false, { targets }), ...put(cluster("c0"), "c0"), ...modifiedRollout(shop));
      player.pass(minuteMs, gone("BundleDeployment", "shop-deployment"), gone("Bundle", "shop-bundle"));
      player.pass(minuteMs, asked(true, { targets }));
      player.pass(minuteMs, asked(false, { targets }));
      player.pass(minuteMs, gone("GitRepo", "shop"));
      expect(events(player)).toEqual(["GitRepoRemoved"]);
    });

    test("is reported even if the GitRepo has been recreated", () => {
      const player = new CorePlayer(asked(false), ...put(gitRepo(shop), "old"));
      player.pass(minuteMs, asked(true));
      player.pass(minuteMs, gone("GitRepo", "old"));
      player.pass(minuteMs, ...put(gitRepo(shop), "new"));
      player.pass(minuteMs, asked(false));
      expect(events(player)).toEqual(["GitRepoRemoved"]);
    });

    test("is dropped after four days without a Warning, because no send was attempted", () => {
      const player = new CorePlayer(asked(false), ...put(gitRepo(shop), "shop"));
      player.pass(minuteMs, asked(true));
      player.pass(minuteMs, gone("GitRepo", "shop"));
      player.now += 4 * dayMs;
      expect(step(player.state, [], player.now).filter((it) => it.kind === "warn")).toEqual([]);
    });
  });

  test("and its recreation in the same second get increasing sequence numbers", () => {
    const old = put(gitRepo(shop), "old", { creationMs: 1 });
    const player = new CorePlayer(notify(["GitRepoAdded", "GitRepoRemoved"]), ...old);
    player.pass(minuteMs);
    player.pass(300, { kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: "old" } });
    player.pass(minuteMs, ...put(gitRepo(shop), "new", { creationMs: player.now }));
    const [removed, added] = deliveredBy(player);
    expect([removed?.event, added?.event]).toEqual(["GitRepoRemoved", "GitRepoAdded"]);
    expect(added?.sequence).toBeGreaterThan(removed?.sequence ?? Infinity);
  });
});

test("a destination that subscribes only to ClusterOnline receives it", () => {
  const seenAt = (ms: number): CoreInput => {
    const metadata = { uid: "c1", namespace: "fleet-default", name: "c1" };
    const record = projectCluster({ metadata, status: { agent: { lastSeen: new Date(ms).toISOString() } } });
    if (record === null) throw new Error("no cluster");
    return { kind: "fleet", change: { kind: "put", record } };
  };
  const player = new CorePlayer(notify(["ClusterOnline"]), seenAt(Date.UTC(2026, 10, 23, 12)));
  player.pass(60 * minuteMs);
  player.pass(minuteMs, seenAt(player.now));
  expect(deliveredBy(player).map((it) => it.event)).toEqual(["ClusterOnline"]);
});

describe("a Delivery that was edited by hand", () => {
  const known = [notify(["BundleDrifted"], { order: "every" }), ...modifiedRollout(shop)];

  test("treats a stream with an invalid message as new", () => {
    const player = new CorePlayer(...known);
    player.outcome = down;
    player.pass(5 * minuteMs);
    for (const [name, it] of player.documents) {
      const streams = it.spec.streams.map((text) => text.replaceAll('"rollout":{', '"rollouts":{'));
      player.documents.set(name, { ...it, spec: { ...it.spec, streams } });
    }
    player.outcome = { kind: "delivered" };
    player.restart(...known);
    player.pass(5 * minuteMs);
    expect(deliveredBy(player).map((it) => it.event)).toEqual(["BundleDrifted"]);
  });

  test("is removed if it is unreadable and not needed", () => {
    const player = new CorePlayer(...known);
    player.pass(5 * minuteMs);
    expect(player.documents.size).toBeGreaterThan(0);
    for (const [name, it] of player.documents)
      player.documents.set(name, { ...it, spec: { ...it.spec, streams: ["no stream"] } });
    player.restart();
    player.pass(minuteMs);
    expect(player.documents.size).toBe(0);
  });

  test("does not repeat messages if it is reverted to an older version", () => {
    const player = new CorePlayer(...known);
    player.outcome = down;
    player.pass(5 * minuteMs);
    const stored = [...player.documents.values()].find((it) => it.spec.pending > 0);
    if (stored === undefined) throw new Error("nothing waits");
    player.outcome = { kind: "delivered" };
    player.pass(60 * minuteMs);
    player.restart(...known);
    player.pass(minuteMs, { kind: "saveConflicted", namespace: stored.namespace, name: stored.name, stored });
    expect(deliveredBy(player).map((it) => it.event)).toEqual(["BundleDrifted"]);
  });
});
