import { describe, expect, test } from "vitest";
import { historiesOf, type Histories, type ObjectChange } from "./fleet-history.ts";
import { playInSimulator, recordedStory, type RecordedStory } from "./fleet-recorded-story.ts";

const stories = [
  "01",
  "02",
  "03",
  "04",
  "05",
  "06",
  "07",
  "08",
  "09",
  "10",
  "13",
  "14",
  "19",
  "20",
  "21",
  "22",
  "23",
  "25",
  "29",
];
const seedsMax = 60;
/**
 * Objects that a controller briefly wrote from a stale cache, which is not simulated.
 * s20: it wrote back a status read before a condition was added, so the condition disappeared.
 * s29: it did not yet count a BundleDeployment that it had just created as unavailable.
 */
const overwritten = new Set(["GitRepo fleet-default/s20", "Bundle fleet-default/s29-a"]);

function commitsOf(story: RecordedStory): string[] {
  return story.commits.map(({ sha }) => sha);
}

/** For each object of the recording: a seed with which the simulated object has the same history. */
function matchingSeeds(story: RecordedStory): Map<string, number | null> {
  const recorded = new Map(historiesOf(story.changes, commitsOf(story)));
  for (const key of overwritten) recorded.delete(key);
  const seeds = new Map<string, number | null>([...recorded.keys()].map((key) => [key, null]));
  for (let seed = 1; seed <= seedsMax && [...seeds.values()].includes(null); seed += 1) {
    const simulated = historiesOf(playInSimulator(story, seed).changes, commitsOf(story));
    for (const [key, history] of recorded) {
      if (seeds.get(key) === null && same(history, simulated.get(key) ?? [])) seeds.set(key, seed);
    }
  }
  return seeds;
}

function same(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((step, index) => step === other[index]);
}

describe("the simulated Fleet, compared with recordings of a real one", () => {
  test.each(stories)("recording 0.16.1-%s: the simulator can reproduce each object's history", (id) => {
    const seeds = matchingSeeds(recordedStory(`0.16.1-${id}`));
    expect(seeds.size).toBeGreaterThanOrEqual(5);
    for (const [object, seed] of seeds) expect(seed, `${object} was never the same with ${seedsMax} seeds`).not.toBeNull();
  });

  test("counter-test: detects a Fleet that shows a commit before creating the Job, or labels clusters before bundles", () => {
    const story = recordedStory("0.16.1-02");
    const late = (kind: string) => (change: ObjectChange) => (change.kind === kind ? delayed(change, 1.05) : change);
    const { changes } = playInSimulator(story, 1);
    expect(disorders(changes, story)).toEqual([]);
    expect(disorders(changes.map(late("Job")), story)).not.toEqual([]);
    expect(disorders(changes.map(late("Bundle")), story)).not.toEqual([]);
  });

  const seen = new Set(
    [...stories, "11", "15", "27", "30", "33", "37", "41", "60", "64"].flatMap((id) => {
      const story = recordedStory(`0.16.1-${id}`);
      return stepsOf(historiesOf(story.changes, commitsOf(story)));
    }),
  );
  // A Job can be deleted at any moment, and a commit can come with the pause; not every moment was recorded.
  const unrecorded = /^Job .* → gone$|^BundleDeployment .*, paused, /;

  test.each(stories)(
    "recording 0.16.1-%s: both keep the order across kinds, and each simulated transition was recorded",
    (id) => {
      const story = recordedStory(`0.16.1-${id}`);
      expect(disorders(story.changes, story)).toEqual([]);
      for (let seed = 1; seed <= 10; seed += 1) {
        const { changes } = playInSimulator(story, seed);
        expect(disorders(changes, story)).toEqual([]);
        expect(stepsOf(historiesOf(changes, commitsOf(story))).filter((it) => !seen.has(it) && !unrecorded.test(it))).toEqual([]);
      }
    },
  );
});

/** The same change, as if it had been written later. */
function delayed({ type, kind, object }: ObjectChange, factor: number): ObjectChange {
  const resourceVersion = String(Number(object.metadata.resourceVersion) * factor);
  return { type, kind, object: { ...object, metadata: { ...object.metadata, resourceVersion } } };
}

/** Each pair of consecutive steps in an object's history, with commits and contents named by their order in the pair. */
function stepsOf(histories: Histories): string[] {
  return [...histories].flatMap(([key, history]) => {
    const kind = key.split(" ")[0]!;
    if (kind === "Bundle") return [];
    return history.slice(1).map((step, index) => `${kind} ${relative(`${history[index]!} → ${step}`)}`);
  });
}

function relative(step: string): string {
  const names: string[] = [];
  return step
    .replaceAll(/[#@]\d+/g, (name) => {
      if (!names.includes(name)) names.push(name);
      return `${name[0]!}${names.indexOf(name)}`;
    })
    .replaceAll(/generation (\d+)\/(\d+)/g, (_, observed: string, now: string) =>
      observed === now ? "observed" : "not observed",
    )
    .replaceAll(/generation \d+/g, "generation");
}

/** Finds objects that name a commit too early. The Job must come first, and BundleDeployments after their Bundle. */
function disorders(changes: readonly ObjectChange[], story: RecordedStory): string[] {
  const reached = new Map<string, Set<string>>();
  const problems: string[] = [];
  const note = (kind: string, sha: string, after: string) => {
    const former = reached.get(after);
    if (after !== "" && former?.has(sha) !== true) problems.push(`${kind} ${sha.slice(0, 8)} before ${after}`);
    reached.set(kind, (reached.get(kind) ?? new Set()).add(sha));
  };
  const version = ({ object }: ObjectChange) => Number(object.metadata.resourceVersion);
  for (const { kind, object } of changes.toSorted((one, other) => version(one) - version(other))) {
    const label = object.metadata.labels?.["fleet.cattle.io/commit"];
    const told = object.status?.commit;
    if (kind === "Job") note("Job", object.metadata.annotations!["commit"]!, "");
    if (kind === "GitRepo" && told !== undefined) note("GitRepo", told, "Job");
    if (kind === "Bundle" && label !== undefined) note("Bundle", label, "Job");
    if (kind === "BundleDeployment" && label !== undefined) note("BundleDeployment", label, "Bundle");
  }
  expect(reached.get("Job")!.size).toBeGreaterThanOrEqual(Math.min(1, story.commits.length));
  return problems;
}
