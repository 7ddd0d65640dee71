import { expect, test } from "vitest";
import { toDeliveryObject } from "../../../src/kubernetes/delivery-object.ts";
import { apps, type Writes, writesOf } from "./written-bytes.ts";

const write = { nonce: "0".repeat(36), resourceVersion: "1000000", installation: "0".repeat(36) };

/** The average cost of one merge. */
function costOf(merges: readonly Writes[]) {
  const documents = merges.flat();
  const bytes = documents.reduce((sum, it) => sum + Buffer.byteLength(JSON.stringify(toDeliveryObject(it, write))), 0);
  return { writes: documents.length / merges.length, kB: bytes / 1_000 / merges.length };
}

test("late merges write no more bytes than early ones", async () => {
  const merges = await writesOf({ count: 300, unchanged: "skip", folderOf: (index) => apps[index % apps.length]! });
  const fifths = [0, 60, 120, 180, 240].map((start) => costOf(merges.slice(start, start + 60)));
  const [first, , , fourth, last] = fifths;
  expect(Math.max(...fifths.map((it) => it.writes))).toBeLessThan(15);
  expect(Math.max(...fifths.map((it) => it.kB))).toBeLessThan(180);
  expect(last!.kB).toBeLessThan(155);
  expect(last!.kB).toBeLessThanOrEqual(first!.kB);
  expect(last!.kB).toBeLessThan(fourth!.kB * 1.1);
});

test("a merge that changes nothing costs at most one write for each GitRepo, and none for a second destination", async () => {
  // The first merge after the start is excluded, because it also changes the stored assignments.
  const [, ...merges] = await writesOf({ count: 10, unchanged: "skip", folderOf: () => "docs" });
  expect(Math.max(...merges.map((it) => it.length))).toBeLessThanOrEqual(apps.length);
  expect(new Set(merges.flat().map((it) => it.spec.destination))).toEqual(new Set(["status"]));
});
