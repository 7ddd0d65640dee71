import { expect, onTestFinished, test, vi } from "vitest";
import { TurnBudget, turnMs } from "./turn-budget.ts";

/** Resolves to whether `work` yielded to the event loop. */
async function cameRound(work: () => Promise<void>): Promise<boolean> {
  let isRound = false;
  const immediate = setImmediate(() => (isRound = true));
  await work();
  clearImmediate(immediate);
  return isRound;
}

test("yields to the event loop only after the budget is spent", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const turn = new TurnBudget();
  expect(await cameRound(() => turn.spend())).toBe(false);
  now.mockReturnValue(turnMs);
  expect(await cameRound(() => turn.spend())).toBe(true);
  expect(await cameRound(() => turn.spend())).toBe(false);
});
