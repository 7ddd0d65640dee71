/**
 * The entry point of the built program. It adds the APIs that the program and its libraries use but that are missing in Node 20,
 * because Debian ships that version. On a newer Node it changes nothing.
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
 * Each request in flight listens to the program's shutdown signal, and removes its listener when it ends, so many listeners on
 * one signal are expected. Node 24 sets no limit for a signal, but Node 20 treats the eleventh listener as a leak and warns.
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
// undici does not load without this export. Signalman rejects a zstd response before it is decoded (http/guarded-fetch.ts).
addMissing(zlib, "createZstdDecompress", () => {
  throw new Error("The answer is compressed with zstd, which needs Node 22.15 or newer");
});

await import("../../src/main.ts");
