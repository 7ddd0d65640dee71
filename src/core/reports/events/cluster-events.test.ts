import { describe, expect, test } from "vitest";
import { startMs, minutes, hook, suspended, removed, cluster, Player } from "../../../../test/support/samples/cluster-player.ts";
import type { CoreInput } from "../../step.ts";

describe("clusters that go offline and come back", () => {
  test("offline (45 min without a check-in) and online are sent once each; a later stream has higher sequence numbers", () => {
    const player = new Player({ clusters: [cluster("c1", startMs)] });
    player.until(startMs + minutes(44));
    expect(player.reported).toEqual([]);
    player.until(startMs + minutes(120));
    expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
    player.feed(cluster("c1", player.now));
    player.until(player.now + minutes(1));
    player.feed(cluster("c1", player.now));
    player.until(player.now + minutes(1));
    expect(player.reported).toEqual(["ClusterOffline c1 by all", "ClusterOnline c1 by all"]);
    expect(player.streams).toEqual(["clusters"]);
    player.until(player.now + minutes(60));
    expect(player.reported.at(-1)).toBe("ClusterOffline c1 by all");
    expect(player.sequences).toEqual(player.sequences.toSorted((one, other) => one - other));
    expect(new Set(player.sequences).size).toBe(3);
  });

  test("a longer check-in interval resolves nothing, but the next check-in does at once", () => {
    const player = new Player({ clusters: [cluster("c1", startMs)] });
    player.until(startMs + minutes(50));
    player.feed(cluster("c1", startMs, {}, minutes(60)));
    player.until(startMs + minutes(60));
    expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
    player.feed(cluster("c1", player.now, {}, minutes(60)));
    player.until(player.now + minutes(1));
    expect(player.reported).toEqual(["ClusterOffline c1 by all", "ClusterOnline c1 by all"]);
  });

  test("a message that fails after the cluster has come back is not retried", () => {
    const player = new Player({ clusters: [cluster("c1", startMs)] });
    const waiting: string[] = [];
    player.unanswered = waiting;
    player.until(startMs + minutes(46));
    player.feed(cluster("c1", player.now));
    player.until(player.now + 5_000);
    player.unanswered = null;
    waiting.forEach((stream) => player.refuse(stream));
    player.until(player.now + minutes(10));
    expect(player.reported).toEqual(["ClusterOnline c1 by all"]);
  });

  test("a cluster that is offline at the first check is only recorded, and its return is reported", () => {
    const player = new Player({ clusters: [cluster("c1", startMs - minutes(600)), cluster("new", 0)] });
    player.until(startMs + minutes(120));
    expect(player.reported).toEqual([]);
    player.feed(cluster("c1", player.now));
    player.until(player.now + minutes(1));
    expect(player.reported).toEqual(["ClusterOnline c1 by all"]);
  });

  test.each([
    ["suspended", suspended(true)],
    ["gone", removed],
  ])("clusters that came back or went offline while the Notification was %s are reported when it resumes", (_, silence) => {
    const player = new Player({ clusters: [cluster("c1", startMs), cluster("c2", startMs + minutes(30))] });
    player.until(startMs + minutes(60));
    player.feed(silence);
    player.feed(cluster("c1", player.now));
    player.until(startMs + minutes(90));
    expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
    player.feed(suspended(false));
    player.until(player.now + minutes(1));
    expect(player.reported.slice(1)).toEqual(["ClusterOnline c1 by all", "ClusterOffline c2 by all"]);
  });

  test("a Notification that was gone for more than a day is treated as new", () => {
    const player = new Player({ clusters: [cluster("c1", startMs)] });
    player.until(startMs + minutes(60));
    player.feed(removed);
    player.until(startMs + minutes(61));
    player.until(startMs + minutes(27 * 60));
    expect(player.streams).toEqual([]);
    player.feed(suspended(false));
    player.until(player.now + minutes(60));
    expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
  });

  test("after a restart nothing is sent twice, and overdue agents get one more interval to check in", () => {
    const first = new Player({ clusters: [cluster("c1", startMs), cluster("c2", startMs + minutes(110))] });
    first.until(startMs + minutes(120));
    expect(first.reported).toEqual(["ClusterOffline c1 by all"]);
    const now = startMs + minutes(300);
    const clusters = [cluster("c1", startMs), cluster("c2", startMs + minutes(110))];
    const second = new Player({ documents: [...first.stored.values()], now, clusters });
    second.until(now + minutes(14));
    expect(second.reported).toEqual([]);
    second.until(now + minutes(16));
    expect(second.reported).toEqual(["ClusterOffline c2 by all"]);
  });

  test("after the system clock was set back, a cluster that checks in by that clock is not offline", () => {
    const player = new Player({ clusters: [cluster("c1", startMs), cluster("c2", startMs)] });
    player.until(startMs + minutes(10));
    const aheadMs = minutes(120);
    player.now += aheadMs;
    player.feed({ kind: "clock", aheadMs });
    for (let passed = 15; passed <= 120; passed += 15) {
      player.until(startMs + minutes(passed) + aheadMs);
      player.feed(cluster("c1", startMs + minutes(passed)));
    }
    expect(player.reported).toEqual(["ClusterOffline c2 by all"]);
  });

  test("no cluster is reported offline while a watch is down, until it has caught up", () => {
    const player = new Player({ clusters: [cluster("c1", startMs), cluster("c2", startMs)], watchedUntilMs: startMs });
    player.until(startMs + minutes(60));
    expect(player.reported).toEqual([]);
    player.feed(cluster("c1", player.now), { kind: "watched", span: { fromMs: player.now, untilMs: player.now } });
    expect(player.reported).toEqual(["ClusterOffline c2 by all"]);
  });

  test("an agent whose clock falls ever further behind stays online", () => {
    const player = new Player({ clusters: [cluster("c1", startMs - minutes(30))] });
    for (let passed = 10; passed <= 300; passed += 15) {
      player.until(startMs + minutes(passed));
      player.feed(cluster("c1", startMs + minutes(passed / 2 - 20)));
    }
    expect(player.reported).toEqual([]);
  });

  test("punctual check-ins of 1,000 clusters cause a check of all of them twice an hour", () => {
    const names = Array.from({ length: 1_000 }, (_, index) => `c${index}`);
    const player = new Player({ clusters: names.map((it, index) => cluster(it, startMs - 900_000 + index * 900)) });
    const checks = new Set<number>();
    for (let index = 0; index < 4_000; index += 1) {
      player.until(startMs + index * 900);
      player.feed(cluster(names[index % 1_000]!, player.now));
      checks.add(player.checkedMs);
    }
    expect([checks.size, player.reported]).toEqual([2, []]);
  });

  test("the cluster's target reports it, to its own destination", () => {
    const targets = [
      { name: "prod", match: { clusterSelector: { matchLabels: { stage: "prod" } } } },
      { name: "dev", match: { clusterName: "c2" }, destinations: [{ name: "pager", suspend: true }] },
    ];
    const clusters = [cluster("c1", startMs, { stage: "prod" }), cluster("c2", startMs), cluster("c3", startMs)];
    const player = new Player({ spec: { destinations: [hook()], targets }, clusters });
    player.until(startMs + minutes(120));
    expect(player.reported.toSorted()).toEqual(["ClusterOffline c1 by prod", "ClusterOffline c3 by all"]);
  });

  test("named shards do not report clusters, to avoid duplicates", () => {
    const player = new Player({ shard: "eu", clusters: [cluster("c1", startMs)] });
    player.until(startMs + minutes(120));
    expect(player.reported).toEqual([]);
  });

  const gone: CoreInput = { kind: "fleet", change: { kind: "remove", recordKind: "Cluster", uid: "c1" } };

  test("the stream of a cluster that is deleted while it is offline is deleted after a day", () => {
    const player = new Player({ clusters: [cluster("c1", startMs)] });
    player.until(startMs + minutes(60));
    player.feed(gone);
    player.until(player.now + minutes(60));
    expect(player.streams).toContain("cluster/c1");
    player.until(player.now + minutes(24 * 60));
    expect(player.streams).not.toContain("cluster/c1");
    expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
  });

  test.each([[[]], [[cluster("c9", startMs + minutes(60))]]])(
    "a cluster registered again under its name is online as soon as its agent checks in",
    (others) => {
      const player = new Player({ clusters: [cluster("c1", startMs), ...others] });
      player.until(startMs + minutes(60));
      player.feed(gone);
      player.until(player.now + minutes(5));
      player.feed(cluster("c1", 0));
      player.until(player.now + minutes(5));
      expect(player.reported).toEqual(["ClusterOffline c1 by all"]);
      player.feed(cluster("c1", player.now));
      player.until(player.now + minutes(5));
      expect(player.reported).toEqual(["ClusterOffline c1 by all", "ClusterOnline c1 by all"]);
    },
  );

  test.each([
    ["every", ["ClusterOffline c1 by all"]],
    ["latest", []],
  ])("a deleted cluster's waiting message is sent under order: every, after a restart too: %s", (order, reported) => {
    const spec = { destinations: [hook({ order })] };
    const first = new Player({ spec, clusters: [cluster("c1", startMs)] });
    first.isReceiverDown = true;
    first.until(startMs + minutes(60));
    first.feed(gone);
    first.until(first.now + minutes(5));
    const second = new Player({ spec, documents: [...first.stored.values()], now: first.now });
    second.until(second.now + minutes(60));
    first.isReceiverDown = false;
    first.until(first.now + minutes(60));
    expect([first.reported, second.reported]).toEqual([reported, reported]);
  });
});
