import { describe, expect, it } from "vitest";
import { drawStory } from "./draw-story.ts";
import { knownStories, timedStories } from "./known-stories.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";

const stories = { github: { ...knownStories, ...timedStories }, gitlab: knownStories };
const seeds: Readonly<Record<"github" | "gitlab", readonly number[]>> = {
  github: [
    1, 4, 5, 24, 31, 33, 50, 69, 78, 80, 84, 94, 164, 174, 184, 240, 276, 1039, 1057, 1069, 1093, 1119, 9018, 9056, 9086, 11026,
  ],
  gitlab: [9541, 11571],
};

describe.each(["github", "gitlab"] as const)(
  "every pull request on %s is told what the files say",

  (host) => {
    it.each(Object.entries(stories[host]))("in the story %s", async (_, story) => {
      expect(complaintLines(await playVirtually(story, 1, simulatedHosts[host])).join("\n")).toBe("");
    });

    it.each(seeds[host])(`npm run judge -- --host ${host} --runs 1 --seed %i`, async (seed) => {
      expect(complaintLines(await playVirtually(drawStory(seed), seed, simulatedHosts[host])).join("\n")).toBe("");
    });
  },
);
