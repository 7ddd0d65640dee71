import { expect, test } from "vitest";
import { createForwardOnlyNow } from "./forward-only.ts";

function clocks(): { date: number; steady: number; now: () => number } {
  const at = { date: 1_000_000, steady: 5, now: () => 0 };
  at.now = createForwardOnlyNow({ dateMs: () => at.date, steadyMs: () => at.steady });
  return at;
}

test("follows the wall clock, including jumps forward", () => {
  const at = clocks();
  expect(at.now()).toBe(1_000_000);
  at.date += 7;
  at.steady += 7;
  expect(at.now()).toBe(1_000_007);
  at.date += 3_600_000;
  expect(at.now()).toBe(4_600_007);
});

test("runs at half speed until a wall clock that was set back catches up, however often it is read", () => {
  const at = clocks();
  at.date -= 1_000;
  for (let ms = 1; ms <= 1_000; ms += 1) {
    at.date += 1;
    at.steady += 1;
    at.now();
  }
  expect(at.now()).toBe(1_000_500);
  at.date += 1_000;
  at.steady += 1_000;
  expect(at.now()).toBe(1_001_000);
  at.date += 1;
  at.steady += 1;
  expect(at.now()).toBe(1_001_001);
});
