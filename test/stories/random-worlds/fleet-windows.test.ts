import { describe, expect, test } from "vitest";
import { playInSimulator, recordedStory } from "./fleet-recorded-story.ts";
import { windowsOf, type Window } from "./fleet-windows.ts";

/** The recordings in which neither Jobs nor agents were blocked manually. */
const stories = ["01", "02", "03", "04", "05", "06", "07", "08", "10", "14", "21", "25"];
const seeds = [1, 2, 3, 4, 5];
/** Watches of different kinds are not synchronized in a recording (test/recordings/README.md). */
const watchLagMs = 50;

/** How often a window must have been seen, and by what factor the simulator's median and maximum may differ. */
interface Tolerance {
  readonly seenMin: number;
  readonly median: number;
  readonly longest: number;
}

/**
 * The recording machine sometimes stalled (a Bundle 3.6 s after its Job, an agent 1.8 s late). The simulator does not, so its
 * maximum may be shorter.
 */
const tolerances: Readonly<Record<Window, Tolerance>> = {
  "poll sees a commit → its Job is made": { seenMin: 20, median: 1.5, longest: 1.5 },
  "Job is made → GitRepo names the commit": { seenMin: 20, median: 1.5, longest: 2.5 },
  "GitRepo names the commit → a Bundle does": { seenMin: 20, median: 1.25, longest: 2 },
  "Bundle names the commit → all of its BundleDeployments do": { seenMin: 20, median: 1.5, longest: 2.5 },
  "deploymentID moves → agent reports it applied": { seenMin: 40, median: 1.25, longest: 2.5 },
  "Fleet says Ready of a commit → it is true": { seenMin: 15, median: 1.25, longest: 1.5 },
  "all BundleDeployments are ready → GitRepo says so": { seenMin: 15, median: 2, longest: 1.5 },
};

/** Each story's windows: those of its recording, and those of the simulator with each seed. */
const windows = stories.map((id) => {
  const story = recordedStory(`0.16.1-${id}`);
  const ours = seeds.map((seed) => windowsOf(playInSimulator(story, seed), story.gitRepo));
  return { id, real: [windowsOf(story, story.gitRepo)], ours };
});

/** All lengths of a window over the stories, shortest first; milliseconds. */
function lengthsOf(window: Window, side: "real" | "ours"): number[] {
  const all = windows.flatMap((story) => story[side].flatMap((it) => it.get(window) ?? []));
  return all.sort((one, other) => one - other);
}

const median = (sorted: readonly number[]) => sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;

/** Lists the differences that exceed the tolerance, one per line. */
function differences(window: Window, { real, ours }: { real: readonly number[]; ours: readonly number[] }): string[] {
  const { seenMin, ...factors } = tolerances[window];
  const compared = [
    { what: "median", one: median(real), other: median(ours), factor: factors.median },
    { what: "longest", one: real.at(-1) ?? Number.NaN, other: ours.at(-1) ?? Number.NaN, factor: factors.longest },
  ];
  const wrong = compared
    .filter(({ one, other, factor }) => !(other <= one * factor + watchLagMs && other >= one / factor - watchLagMs))
    .map(({ what, one, other, factor }) => `${what}: recorded ${one} ms, simulated ${other} ms, allowed × ${factor}`);
  const seldom = [real, ours].some((lengths) => lengths.length < seenMin);
  return seldom ? [...wrong, `seen ${real.length} and ${ours.length} times, wanted ${seenMin}`] : wrong;
}

describe("how long Fleet's objects disagree, in recordings of a real one and in the simulator", () => {
  test.each(Object.keys(tolerances) as Window[])("%s", (window) => {
    const real = lengthsOf(window, "real");
    const ours = lengthsOf(window, "ours");
    expect(differences(window, { real, ours })).toEqual([]);
    // Nothing comes before its cause.
    expect(ours[0]).toBeGreaterThanOrEqual(0);
  });

  test("if a recording shows Ready too early, so does the simulator", () => {
    const window = "Fleet says Ready of a commit → it is true";
    for (const { id, real, ours } of windows) {
      const [isRecorded, isSimulated] = [real, ours].map((side) => side.some((it) => it.has(window)));
      expect({ id, isSimulated }).toEqual({ id, isSimulated: isRecorded });
    }
  });

  test("counter-test: detects agents that are twice as fast, or a GitRepo's status without its delay", () => {
    const slowed = (factor: number, window: Window) => {
      const real = lengthsOf(window, "real");
      const ours = lengthsOf(window, "ours").map((ms) => ms * factor);
      return differences(window, { real, ours });
    };
    expect(slowed(0.5, "deploymentID moves → agent reports it applied")).not.toEqual([]);
    expect(slowed(0.2, "all BundleDeployments are ready → GitRepo says so")).not.toEqual([]);
  });
});
