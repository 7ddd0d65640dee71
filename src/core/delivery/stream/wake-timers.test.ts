import fc from "fast-check";
import { expect, test } from "vitest";
import { WakeTimers } from "./wake-timers.ts";

const uid = fc.constantFrom("a", "b", "c", "d");
const call = fc.oneof(fc.tuple(uid, fc.integer({ min: 0, max: 9 })), fc.tuple(uid, fc.constantFrom(Infinity, null)));

test("the soonest wake-up matches a reference model that scans all of them", () => {
  fc.assert(
    fc.property(fc.array(call), fc.integer({ min: 0, max: 9 }), (calls, now) => {
      const wakes = new WakeTimers();
      const twin = new Map<string, number>();
      for (const [name, atMs] of calls) {
        if (atMs === null) wakes.delete(name);
        else if (name < "c") wakes.replace(name, atMs);
        else wakes.set(name, atMs);
        twin.set(name, atMs ?? Infinity);
        expect(wakes.soonestMs).toBe(Math.min(...twin.values()));
      }
      expect(wakes.listDue(now).toSorted()).toEqual([...twin.keys()].filter((it) => (twin.get(it) ?? 0) <= now).toSorted());
    }),
  );
});
