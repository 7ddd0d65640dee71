import { playStory, type StoryStep } from "../../../simulator/story/play-story.ts";
import type { Stage } from "../../../src/commands/demo/start-stage.ts";
import { patienceMs } from "../../patience.ts";

/** Plays steps of the demo's story, and shows their titles on its page. */
export async function playSteps(stage: Stage, steps: readonly StoryStep[], signal: AbortSignal): Promise<void> {
  await playStory(stage.world, steps, { onStep: (title) => stage.page?.step(title), patienceMs, signal });
}
