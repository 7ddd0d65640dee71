/**
 * The start of the built program. It adds what the program and its libraries use and Node 20 lacks, because Debian ships that
 * Node. On a newer Node it changes nothing.
 */
import { setMaxListeners } from "node:events";
import workerThreads from "node:worker_threads";
import zlib from "node:zlib";

function addMissing(owner: object, name: string, value: unknown): void {
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

function withResolvers(): object {
  const resolvers = {};
  const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
  return { promise, ...resolvers };
}

function groupInMap<Key>(items: Iterable<unknown>, keyOf: (item: unknown, index: number) => Key): Map<Key, unknown[]> {
  const groups = new Map<Key, unknown[]>();
  for (const [index, item] of [...items].entries()) {
    const key = keyOf(item, index);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

function groupInObject(...call: Parameters<typeof groupInMap<PropertyKey>>): unknown {
  return Object.setPrototypeOf(Object.fromEntries(groupInMap(...call)), null);
}

/**
 * Each request that is under way listens to the signal that stops the program, and stops listening when it ends. So one signal
 * rightly has many listeners. Node 24 sets no limit for a signal, but Node 20 takes the eleventh listener for a leak and warns.
 * Other kinds of event sources keep their limit.
 */
function listenWithoutLimit(this: AbortSignal, ...call: Parameters<EventTarget["addEventListener"]>): void {
  setMaxListeners(Infinity, this);
  EventTarget.prototype.addEventListener.apply(this, call);
}

if (Number.parseInt(process.versions.node) < 24) AbortSignal.prototype.addEventListener = listenWithoutLimit;
addMissing(Promise, "withResolvers", withResolvers);
addMissing(Map, "groupBy", groupInMap);
addMissing(Object, "groupBy", groupInObject);
// undici marks its objects so that they cannot be passed to another thread. Signalman passes none.
addMissing(workerThreads, "markAsUncloneable", () => {});
// undici needs this name to load. Signalman refuses an answer in zstd before it is decoded (http/guarded-fetch.ts).
addMissing(zlib, "createZstdDecompress", () => {
  throw new Error("The answer is compressed with zstd, which needs Node 22.15 or newer");
});

await import("../../src/main.ts");
