import { expect, test } from "vitest";
import type { DnsResolver } from "./resolve.ts";
import { shareLookups } from "./share-lookups.ts";

test("concurrent lookups of a name share one query, and a later lookup starts a new query", () => {
  const asked: [hostname: string, answer: Parameters<DnsResolver>[1]][] = [];
  const resolve = shareLookups((hostname, answer) => asked.push([hostname, answer]));
  const told: string[] = [];
  const look = (hostname: string, who: string) =>
    resolve(hostname, (error, addresses) => told.push(`${who}: ${error?.message ?? addresses[0]?.address}`));
  look("dead.example", "one");
  look("dead.example", "two");
  look("alive.example", "three");
  expect(asked.map(([hostname]) => hostname)).toEqual(["dead.example", "alive.example"]);
  asked[1]?.[1](null, [{ address: "192.0.2.1", family: 4 }]);
  asked[0]?.[1](new Error("ETIMEOUT"), []);
  expect(told).toEqual(["three: 192.0.2.1", "one: ETIMEOUT", "two: ETIMEOUT"]);
  look("dead.example", "four");
  expect(asked).toHaveLength(3);
});
