import { expect, test } from "vitest";
import { WriteBudget } from "./write-budget.ts";
import type { WritePriority } from "../../ports/git-host.ts";

const minuteMs = 60_000;

/** Returns how many writes of one kind are allowed without a pause. */
function spendAll(budget: WriteBudget, priority: WritePriority, now: number): number {
  let count = 0;
  for (; budget.getDelayMs({ owner: "acme", priority }, now) === 0; count += 1) budget.spend("acme", now);
  return count;
}

test("pending writes and writes for older commits leave budget for the newest outcomes", () => {
  const budget = new WriteBudget(100);
  expect([spendAll(budget, "pending", 0), spendAll(budget, "older", 0), spendAll(budget, "outcome", 0)]).toEqual([60, 20, 20]);
});

test("each write returns to the budget after an hour, and each owner has a separate budget", () => {
  const budget = new WriteBudget(2);
  budget.spend("acme", 0);
  budget.spend("acme", 10 * minuteMs);
  const pauseAt = (now: number, owner = "acme") => budget.getDelayMs({ owner, priority: "outcome" }, now) / minuteMs;
  expect([pauseAt(20 * minuteMs), pauseAt(60 * minuteMs), pauseAt(20 * minuteMs, "other")]).toEqual([40, 0, 0]);
  expect(budget.getDelayMs({ owner: "acme", priority: "pending" }, 60 * minuteMs)).toBe(10 * minuteMs);
});

test("a GHES has no hourly write budget", () => {
  const budget = new WriteBudget(Infinity);
  for (let written = 0; written < 1_000; written += 1) budget.spend("acme", 0);
  expect(budget.getDelayMs({ owner: "acme", priority: "pending" }, 0)).toBe(0);
});
