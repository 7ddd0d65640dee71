/**
 * The start of the built program. It adds what the program and its libraries use and Node 20 lacks, because Debian ships that
 * Node. On a newer Node it changes nothing.
 */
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
