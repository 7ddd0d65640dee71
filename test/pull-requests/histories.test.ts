import { describe, expect, it } from "vitest";
import { drawStory } from "./draw-story.ts";
import { furtherStories, knownStories } from "./known-stories.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import { timedStories } from "./timed-stories.ts";
import { countsOf } from "./trace.ts";

const onBoth = { ...knownStories, ...furtherStories };
const stories = { github: { ...onBoth, ...timedStories }, gitlab: onBoth };
const seeds: Readonly<Record<"github" | "gitlab", readonly number[]>> = {
  github: [2, 5, 8, 11, 14, 17, 18, 30, 43, 55, 62, 69, 73, 75],
  gitlab: [5, 28, 55],
};

describe.each(["github", "gitlab"] as const)(
  "every pull request on %s is told what the files say",

  (host) => {
    it.each(Object.entries(stories[host]))("in the story %s", async (name, story) => {
      const played = await playVirtually(story, 1, simulatedHosts[host]);
      expect(complaintLines(played).join("\n")).toBe("");
      // A doubt would pass the judge, and leave the story without its point.
      expect(name in knownStories ? countsOf(played).doubts : 0).toBe(0);
    });

    it.each(seeds[host])(`npm run judge -- --host ${host} --runs 1 --seed %i`, async (seed) => {
      expect(complaintLines(await playVirtually(drawStory(seed), seed, simulatedHosts[host])).join("\n")).toBe("");
    });
  },
);
