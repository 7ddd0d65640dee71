// Node does not warn about many listeners on a signal, so a leaked listener would go unnoticed.
import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import type { Clock } from "./clock.ts";
import { pause } from "./pause.ts";
import { VirtualClock } from "./virtual-clock.ts";
import { withinDeadline } from "./within-deadline.ts";

type Task = (options: { clock: Clock; signal: AbortSignal }) => Promise<unknown>;

function within(work: () => Promise<unknown>): Task {
  return (options) => withinDeadline({ ...options, afterMs: 1_000 }, work);
}

test.each<[string, Task]>([
  ["a pause", (options) => pause({ ...options, ms: 1_000 })],
  ["work that succeeds", within(() => Promise.resolve())],
  ["work that fails", within(() => Promise.reject(new Error("refused")))],
  ["work that is overdue", within(() => new Promise(() => {}))],
])("%s removes its abort listener when it ends", async (_, task) => {
  const clock = new VirtualClock(0);
  const { signal } = new AbortController();
  const ended = Promise.allSettled([task({ clock, signal })]);
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  clock.moveTo(1_000);
  await ended;
  expect(getEventListeners(signal, "abort")).toEqual([]);
});
