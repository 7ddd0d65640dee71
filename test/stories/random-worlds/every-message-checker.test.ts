import { expect, test } from "vitest";
import { everyMessage } from "../../../simulator/checkers/every-message.ts";
import { namespace, notificationName } from "../../../simulator/simulation/simulated-notification.ts";
import { startMs } from "../../../simulator/simulation/simulated-world.ts";
import { storeStream } from "../../../src/core/delivery/storage/stored-stream.ts";
import { newStream } from "../../../src/core/delivery/stream/stream.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { doctoredWorld, addHook } from "./doctored-world.ts";

/** The checker's findings if two messages were stored for the destination and the receiver got the first. */
function findings({
  destination = "log",
  dropped = 0,
  others = [],
  given = null,
  isLate = false,
}: {
  destination?: "log" | "chat";
  dropped?: number;
  others?: readonly Parameters<typeof addHook>[1][];
  /** The shard that the GitRepo moved to a second earlier. */
  given?: string | null;
  /** The write that creates the Delivery arrives after its process has ended. */
  isLate?: boolean;
}): readonly string[] {
  const world = doctoredWorld();
  const notification = { kind: "Notification", namespace, name: notificationName } as const;
  const named = { gitRepoNamespace: namespace, gitRepoName: "shop0", target: "", subject: "" };
  const stream = newStream({ notification, destination, ...named });
  const queue = ["a", "b"].map((commit, index) => ({
    id: `id ${index + 1}`,
    sequence: index + 1,
    event: "GitRepoReady",
    commit,
    rollout: {},
    pullRequests: [],
    commitResults: [],
  }));
  for (const waiting of [queue, []]) {
    const streams = [storeStream({ ...stream, dropped, queue: waiting as unknown as Message[] })];
    world.ledger.add({
      kind: "save",
      ms: startMs,
      sinceMs: startMs,
      isLate: isLate && waiting === queue,
      shard: "",
      name: "delivery",
      bytes: 0,
      streams,
    });
  }
  if (given !== null) world.given.set("shop0", { shard: given, ms: startMs - 1_000 });
  for (const it of [{ commit: "a" }, ...others]) addHook(world, it, destination);
  return everyMessage(world).map(({ text }) => text.split(": ").slice(1).join(": "));
}

test("finds a queued message that never arrived, only under `every`", () => {
  expect(findings({})).toEqual(["never got 2 (GitRepoReady of b), which was stored; 1 are missing"]);
  expect(findings({ destination: "chat" })).toEqual([]);
});

test("a message about a later commit does not replace the missing one, but one about the same commit does", () => {
  expect(findings({ others: [{ commit: "c", sequence: 2, id: "another" }] })).toHaveLength(1);
  expect(findings({ others: [{ commit: "b", sequence: 2, id: "another" }] })).toEqual([]);
});

test("a message that the stream counts as dropped is not missing", () => {
  expect(findings({ dropped: 1 })).toEqual([]);
});

test("a message first stored after its GitRepo left the shard need not arrive", () => {
  expect(findings({ given: "b" })).toEqual([]);
  expect(findings({ given: "" })).toHaveLength(1);
});

test("a successor's own message replaces one in a Delivery that was created late, and no other", () => {
  const others = [{ commit: "b", sequence: 9 }];
  expect(findings({ others, isLate: true })).toEqual([]);
  expect(findings({ others })).toHaveLength(1);
  expect(findings({ isLate: true })).toHaveLength(1);
});
