import { playStory, type StoryStep } from "../../../simulator/story/play-story.ts";
import type { DemoEnvironment } from "../../../src/commands/demo/start-environment.ts";
import { patienceMs } from "../../patience.ts";

/** Runs steps of the demo's story, and shows their titles on its page. */
export async function playSteps(stage: DemoEnvironment, steps: readonly StoryStep[], signal: AbortSignal): Promise<void> {
  await playStory(stage.world, steps, { onStep: (title) => stage.page?.step(title), patienceMs, signal });
}
