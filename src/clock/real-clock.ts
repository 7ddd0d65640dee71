import type { Clock } from "./clock.ts";

/** The longest delay that setTimeout accepts. A longer wait uses several timers. */
const timeoutMaxMs = 2 ** 31 - 1;

/** A clock with real timers. A pending timer keeps the process alive, so main.ts exits explicitly. */
export function createRealClock(now: () => number): Clock {
  return {
    now,
    wakeAt(atMs, wake) {
      let timer: NodeJS.Timeout | undefined;
      const arm = () => {
        const remainingMs = atMs - now();
        timer = setTimeout(() => (remainingMs > timeoutMaxMs ? arm() : wake()), Math.min(Math.max(remainingMs, 0), timeoutMaxMs));
      };
      arm();
      return () => clearTimeout(timer);
    },
  };
}
