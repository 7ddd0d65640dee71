import { expect, onTestFinished, test, vi } from "vitest";
import { TimeSlice, timeSliceMs } from "./time-slice.ts";

/** Resolves to whether `work` yielded to the event loop. */
async function cameRound(work: () => Promise<void>): Promise<boolean> {
  let isRound = false;
  const immediate = setImmediate(() => (isRound = true));
  await work();
  clearImmediate(immediate);
  return isRound;
}

test("yields to the event loop only after the time slice has expired", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const turn = new TimeSlice();
  expect(await cameRound(() => turn.yieldIfExpired())).toBe(false);
  now.mockReturnValue(timeSliceMs);
  expect(await cameRound(() => turn.yieldIfExpired())).toBe(true);
  expect(await cameRound(() => turn.yieldIfExpired())).toBe(false);
});
