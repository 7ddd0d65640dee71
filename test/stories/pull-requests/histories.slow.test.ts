import { expect, test } from "vitest";
import { isNight } from "../../night.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { drawStory } from "./draw-story.ts";
import { furtherStories, knownStories } from "./known-stories.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import { expectSoundStory } from "./sound-story.ts";
import { timedStories } from "./timed-stories.ts";

// histories.test.ts runs the fixed stories on GitHub with `scope: apps`.
test.each(Object.entries({ ...knownStories, ...furtherStories }))(
  "with `scope: gitRepo`, the report for every pull request on GitLab matches the files in the story %s",
  (name, story) => expectSoundStory("gitlab", { name, story: { ...story, scope: "gitRepo" } }),
);

// GitLab shows no status on a head, so the nightly run tests all of them on GitHub too.
test.each(Object.entries({ ...timedStories, ...(isNight && { ...knownStories, ...furtherStories }) }))(
  "with `scope: gitRepo`, the report for every pull request on GitHub matches the files in the story %s",
  (name, story) => expectSoundStory("github", { name, story: { ...story, scope: "gitRepo" } }),
);

const seeds = [
  ...[5, 8, 43, ...(isNight ? [2, 11, 14, 17, 18, 30, 55, 62, 69, 73, 75] : [])].map((it) => ["github", it] as const),
  ...[28, ...(isNight ? [5, 55] : [])].map((it) => ["gitlab", it] as const),
];

test.each([
  { which: "the seeds that are played here", drawn: seeds.map(([, seed]) => seed), kindsMin: 3 },
  { which: "a thousand seeds", drawn: Array.from({ length: 1_000 }, (_, seed) => seed), kindsMin: 4 },
])("at least half of $which have the README's settings, and the others differ", ({ drawn, kindsMin }) => {
  const { unchanged, github } = readmeInstall().spec.destinations.find((it) => it.github?.["commitStatus"])!;
  const installed = JSON.stringify({ unchanged, scope: "apps", ...github!["commitStatus"] });
  const settings = drawn.map(drawStory).map((it) => JSON.stringify({ unchanged: it.unchanged, scope: it.scope }));
  expect(settings.filter((it) => it === installed).length).toBeGreaterThanOrEqual(drawn.length / 2);
  expect(new Set(settings).size).toBeGreaterThanOrEqual(kindsMin);
});

test.each(seeds)("npm run judge -- --host %s --runs 1 --seed %i", async (host, seed) => {
  expect(complaintLines(await playVirtually(drawStory(seed), seed, simulatedHosts[host])).join("\n")).toBe("");
});
