import { expect } from "vitest";
import { knownStories } from "./known-stories.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import type { Story } from "./story.ts";
import { countsOf } from "./trace.ts";

export async function expectSoundStory(
  host: "github" | "gitlab",
  { name, story }: { name: string; story: Story },
): Promise<void> {
  const played = await playVirtually(story, 1, simulatedHosts[host]);
  expect(complaintLines(played).join("\n")).toBe("");
  // An unconfirmed result would pass the judge, but the story would no longer test what it is meant to.
  expect(name in knownStories ? countsOf(played).doubts : 0).toBe(0);
}
