import { expect, test } from "vitest";
import { DeadReceiver } from "../../test/support/samples/dead-receiver.ts";

/** Returns a set that gets each of the objects when one of its fields is read. */
function visitsTo(objects: Iterable<object>): ReadonlySet<object> {
  const visited = new Set<object>();
  for (const object of objects) {
    const values: Record<string, unknown> = { ...object };
    for (const name of Object.keys(values)) {
      const get = () => {
        visited.add(object);
        return values[name];
      };
      const set = (value: unknown) => {
        values[name] = value;
      };
      Object.defineProperty(object, name, { get, set });
    }
  }
  return visited;
}

test("a message visits no stream, orphan or Delivery that waits for a dead receiver, and all are sent when it is back", () => {
  const player = new DeadReceiver(99);
  const { streams, deliveryByStream } = player.state.delivery;
  // A write serializes the whole Delivery, so the streams that share one with the busy GitRepo do not count.
  const deliveries = [...new Set(deliveryByStream.values())].filter(
    (it) => ![...it.streams.keys()].some((key) => key.includes("/busy:")),
  );
  const waiting = deliveries.flatMap((it) => [...it.streams.values()]).filter((it) => it.queue.length > 0);
  expect([waiting.length, waiting.filter((it) => it.orphanedFor === "removed").length]).toEqual([80, 40]);
  // The first step makes the periodic report on Notifications, which reads every stream. The next ones let the busy streams grow:
  // if that splits their Delivery, the numbers of the others are read.
  player.deploy(20, 1);
  const visited = visitsTo([...waiting, ...deliveries]);
  expect(player.deploy(20, 1)).toBe(20);
  expect(visited.size).toBe(0);

  player.isBack = true;
  player.pass(600_000);
  expect(visited.size).toBeGreaterThan(waiting.length);
  expect([...streams.values()].filter((it) => it.queue.length > 0 || it.orphanedFor !== "")).toEqual([]);
});
