import type { DemoWorld } from "../demo-world.ts";
import type { Expectation } from "./expectation.ts";

/** One step of a story: an action, and the results that must be visible before the next step. */
export interface StoryStep {
  readonly title: string;
  /** Performs the action and returns the expected results. */
  readonly act: (world: DemoWorld) => Promise<readonly Expectation[]>;
  /** How long the story then pauses, so that people can read the results. The default is `usualReadingMs`. */
  readonly readingMs?: number;
}

export interface PlayOptions {
  /** Called before each step. */
  readonly onStep: (title: string) => void;
  /** Called when the results of a step are visible. The story waits for it. If absent, the story does not pause. */
  readonly read?: (readingMs: number) => Promise<void>;
  /** How long a step's expectations may stay unmet, in milliseconds. */
  readonly patienceMs: number;
  readonly signal: AbortSignal;
}

/** Enough to read a step's title and look at its results. */
export const usualReadingMs = 6_000;

/** Runs a story to its end. Rejects if it is aborted, or if a step times out; that error lists the unmet expectations. */
export async function playStory(world: DemoWorld, steps: readonly StoryStep[], options: PlayOptions): Promise<void> {
  for (const { title, act, readingMs = usualReadingMs } of steps) {
    options.signal.throwIfAborted();
    options.onStep(title);
    const expectations = await act(world);
    await met(world, expectations, { title, ...options });
    await options.read?.(readingMs);
  }
}

async function met(
  world: DemoWorld,
  expectations: readonly Expectation[],
  { title, patienceMs, signal }: Omit<PlayOptions, "onStep"> & { title: string },
): Promise<void> {
  const missing = () => expectations.filter((expectation) => !expectation.holds(world));
  await new Promise<void>((resolve, reject) => {
    const end = (finish: () => void) => {
      clearTimeout(timer);
      unfollow();
      signal.removeEventListener("abort", abandon);
      finish();
    };
    const abandon = () => end(() => reject(signal.reason as Error));
    const look = () => {
      if (missing().length === 0) end(resolve);
    };
    const timer = setTimeout(() => {
      const texts = missing().map(({ text }) => `- ${text}`);
      end(() => reject(new Error(`"${title}" did not finish within ${patienceMs} ms. Still waiting for:\n${texts.join("\n")}`)));
    }, patienceMs);
    const unfollow = world.onChange(look);
    signal.addEventListener("abort", abandon, { once: true });
    if (signal.aborted) abandon();
    else look();
  });
}
