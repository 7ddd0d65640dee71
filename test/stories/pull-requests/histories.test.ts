import { test } from "vitest";
import { furtherStories, knownStories } from "./known-stories.ts";
import { expectSoundStory } from "./sound-story.ts";
import { timedStories } from "./timed-stories.ts";

test.each(Object.entries({ ...knownStories, ...furtherStories, ...timedStories }))(
  "every pull request on GitHub is told what the files say in the story %s",
  (name, story) => expectSoundStory("github", { name, story }),
);
