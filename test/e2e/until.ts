import { setTimeout as delay } from "node:timers/promises";
import { patienceMs } from "../patience.ts";

const pollMs = 50;

/**
 * Waits until a condition is true. After `timeoutMs`, fails with the condition's name. A condition that throws counts as false.
 */
export async function until(what: string, holds: () => boolean | Promise<boolean>, timeoutMs = patienceMs): Promise<void> {
  const endMs = performance.now() + timeoutMs;
  let problem = "";
  while (performance.now() < endMs) {
    const begunMs = performance.now();
    let busyMs = 0;
    try {
      const answer = holds();
      busyMs = performance.now() - begunMs;
      if (await answer) return;
      problem = "";
    } catch (error) {
      problem = ` (${error instanceof Error ? error.message : String(error)})`;
    }
    // The simulated servers run in this process, so a slow condition must leave them most of the CPU time.
    await delay(Math.max(pollMs, 3 * busyMs));
  }
  throw new Error(`not within ${timeoutMs / 1_000} s: ${what}${problem}`);
}
