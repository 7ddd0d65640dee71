import { test } from "vitest";
import { furtherStories, knownStories } from "./known-stories.ts";
import { expectSoundStory } from "./sound-story.ts";
import { timedStories } from "./timed-stories.ts";

test.each(Object.entries({ ...knownStories, ...furtherStories, ...timedStories }))(
  "the report for every pull request on GitHub matches the files in the story %s",
  (name, story) => expectSoundStory("github", { name, story }),
);
