import { expect, test } from "vitest";
import { webhookIdentity } from "../../../simulator/checkers/webhook-identity.ts";
import { doctoredWorld, addHook } from "./doctored-world.ts";

type Fields = Parameters<typeof addHook>[1];

function findings(told: readonly Fields[], destination: "chat" | "log" = "chat"): readonly string[] {
  const world = doctoredWorld();
  for (const it of told) addHook(world, it, destination);
  return webhookIdentity(world).map(({ text }) => text.split(": ").slice(1).join(": "));
}

const one = { commit: "a", sequence: 1 };
const two = { commit: "b", sequence: 2 };
const three = { commit: "c", sequence: 3 };

test("finds a message that is repeated after a later one, even with a known id", () => {
  expect(findings([one, two, three, two])).toEqual(["2 came after 3"]);
  expect(findings([one, two, three, two], "log")).toEqual(["2 came after 3"]);
});

test("accepts a request that its sender abandoned, even if it arrives after a later one", () => {
  expect(findings([one, two, three, { ...two, isLate: true }])).toEqual([]);
});

test("finds the same message under another id, in any order", () => {
  expect(findings([one, { ...one, id: "another" }])).toEqual(["two ids at 1"]);
  expect(findings([one, { ...one, id: "another" }], "log")).toEqual(["two ids at 1"]);
});

test("finds a gap in the sequence only under `every`", () => {
  expect(findings([one, three])).toEqual([]);
  expect(findings([one, three], "log")).toEqual(["3 came after 1"]);
});
