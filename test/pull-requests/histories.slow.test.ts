import { expect, test } from "vitest";
import { isNight } from "../night.ts";
import { drawStory } from "./draw-story.ts";
import { furtherStories, knownStories } from "./known-stories.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import { expectSoundStory } from "./sound-story.ts";

test.each(Object.entries({ ...knownStories, ...furtherStories }))(
  "every pull request on GitLab is told what the files say in the story %s",
  (name, story) => expectSoundStory("gitlab", { name, story }),
);

const seeds = [
  ...[5, 14, 18, 43, 73, 75, ...(isNight ? [2, 8, 11, 17, 30, 55, 62, 69] : [])].map((it) => ["github", it] as const),
  ...[28, ...(isNight ? [5, 55] : [])].map((it) => ["gitlab", it] as const),
];

test.each(seeds)("npm run judge -- --host %s --runs 1 --seed %i", async (host, seed) => {
  expect(complaintLines(await playVirtually(drawStory(seed), seed, simulatedHosts[host])).join("\n")).toBe("");
});
