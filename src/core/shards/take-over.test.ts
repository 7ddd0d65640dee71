import { describe, expect, test } from "vitest";
import { ShardedCluster } from "../../../test/support/samples/sharded-cluster.ts";
import { handoverRetryMs, handoverMaxMs } from "./take-over.ts";

describe("a GitRepo that moves to another shard", () => {
  test("continues its stream there without a repeated message", () => {
    const world = new ShardedCluster();
    const [one, two] = [world.start(""), world.start("b")];
    world.deploy("first");
    world.pass(60_000);
    world.deploy("second");
    world.pass(60_000);
    world.move("b");
    world.pass(3_600_000);
    expect({ one: one.told, two: two.told, notes: two.notes }).toMatchInlineSnapshot(`
      {
        "notes": [
          "taken",
        ],
        "one": [
          "1 GitRepoDeploying first",
          "2 GitRepoReady same",
          "3 GitRepoDeploying unknownEver",
          "4 GitRepoReady same",
        ],
        "two": [],
      }
    `);
    world.deploy("third");
    world.pass(60_000);
    expect(two.told).toMatchInlineSnapshot(`
      [
        "5 GitRepoDeploying unknownEver",
        "6 GitRepoReady same",
      ]
    `);
  });

  test("makes the new shard verify its retries on GitHub, because they may be partly written", () => {
    const world = new ShardedCluster();
    const [one] = [world.start(""), world.start("b")];
    world.deploy("first");
    world.move("b");
    world.pass(60_000);
    world.deploy("second");
    world.pass(60_000);
    one.isTurnedAway = true;
    world.deploy("first", "blog");
    world.pass(1_000);
    world.move("");
    world.pass(45_000);
    expect(one.verified.get("blog")).toEqual([false, true]);
  });

  test("has not failed because its bundles stay behind until the next Job", () => {
    const world = new ShardedCluster();
    const shard = world.start("b");
    world.deploy("first");
    world.move("b");
    world.pass(3_600_000);
    expect(shard.told).toEqual(["3 GitRepoDeploying first"]);
  });

  test("is waited for while the other shard has something in flight", () => {
    const world = new ShardedCluster();
    const [one, two] = [world.start("", { isSilent: true }), world.start("b")];
    world.deploy("first");
    world.pass(60_000);
    world.move("b");
    world.pass(60_000);
    expect({ one: one.told, notes: two.notes }).toMatchInlineSnapshot(`
      {
        "notes": [
          "awaited",
        ],
        "one": [
          "1 GitRepoDeploying first",
        ],
      }
    `);
    one.answer();
    world.pass(10_000);
    expect(two.notes).toEqual(["awaited", "taken"]);
  });

  test("is taken from a shard that does not release it in time, because its process is gone", () => {
    const world = new ShardedCluster();
    const two = world.start("b");
    world.start("", { isSilent: true });
    world.deploy("first");
    world.pass(60_000);
    world.move("b");
    world.pass(handoverMaxMs - 1_000);
    expect(two.notes).toEqual(["awaited"]);
    world.pass(handoverRetryMs + 1_000);
    expect(two.notes).toEqual(["awaited", "forced"]);
  });

  test("is not decided before the other shards' Deliveries can be read", () => {
    const world = new ShardedCluster();
    world.start("");
    world.deploy("first");
    world.pass(60_000);
    const two = world.start("b");
    two.isCutOff = true;
    world.move("b");
    world.deploy("second");
    world.pass(60_000);
    expect([two.notes, two.told]).toEqual([["unread"], []]);
    two.isCutOff = false;
    world.pass(60_000);
    expect([two.notes, two.told]).toMatchInlineSnapshot(`
      [
        [
          "unread",
          "taken",
        ],
        [
          "3 GitRepoReady unknownEver",
        ],
      ]
    `);
  });

  test("is not reported again though the previous shard keeps saving the Delivery with its old stream", () => {
    const world = new ShardedCluster();
    world.start("");
    world.start("b");
    world.deploy("first");
    world.deploy("first", "pay");
    world.pass(60_000);
    world.move("b");
    world.pass(60_000);
    world.deploy("second");
    for (const commit of ["second", "third", "fourth", "fifth"]) {
      world.deploy(commit, "pay");
      world.pass(60_000);
    }
    const successor = world.start("b");
    world.pass(60_000);
    expect(successor.told).toEqual([]);
  });

  test("and comes back continues from the other shard's last report", () => {
    const world = new ShardedCluster();
    const [one, two] = [world.start(""), world.start("b")];
    world.deploy("first");
    world.pass(60_000);
    world.move("b");
    world.deploy("second");
    world.pass(60_000);
    world.move("");
    world.deploy("third");
    world.pass(60_000);
    expect({ one: one.told, two: two.told }).toMatchInlineSnapshot(`
      {
        "one": [
          "1 GitRepoDeploying first",
          "2 GitRepoReady same",
          "4 GitRepoReady unknownEver",
        ],
        "two": [
          "3 GitRepoReady unknownEver",
        ],
      }
    `);
  });
});
