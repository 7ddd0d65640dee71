import type { Playing } from "../random/fleet.ts";
import { checkPaging } from "./check-paging.ts";
import { drawStory } from "./draw-story.ts";
import { formatTime } from "./history.ts";
import { describeStory, type Step, type Story } from "./story.ts";
import { EditedWorld } from "./world.ts";

type Options = Pick<Playing<EditedWorld>, "sabotage">;

/** Runs a random story in which the configuration is edited while alerts are open. */
export function playEdits(seed: number, options: Options = {}) {
  return playStory(drawStory(seed), options);
}

/** Runs the steps, repairs everything, and checks what the pager got. */
export async function playStory(story: Story, { sabotage }: Options = {}) {
  using world = new EditedWorld(story);
  sabotage?.(world);
  await world.start();
  for (const step of story.steps) await world.perform(step);
  for (const step of world.listRepairs()) await world.perform(step);
  const requests = world.pager.events.map(({ ms, receiver, action, key, names }) => ({
    ms,
    text: `  → ${receiver} ${action} ${key} ${names.join(", ")}`.trimEnd(),
  }));
  return {
    story: describeStory(story),
    findings: checkPaging(world.history),
    events: world.pager.events,
    /** The steps and the pager's requests, with their times. */
    trace: [...world.log, ...requests].sort((one, other) => one.ms - other.ms).map((it) => `${formatTime(it.ms)} ${it.text}`),
  };
}

/** Removes steps and their details, as long as a finding of the same kind as the first one remains. */
export async function shrinkEdits(seed: number) {
  let story = drawStory(seed);
  let played = await playStory(story);
  const [kind] = played.findings.map((it) => it.split(":")[0]!);
  const tryStory = async (candidate: Story) => {
    const result = await playStory(candidate);
    if (!result.findings.some((it) => it.startsWith(`${kind}:`))) return false;
    [story, played] = [candidate, result];
    return true;
  };
  for (let length = Infinity; story.steps.length < length;) {
    length = story.steps.length;
    for (let index = length - 1; index >= 0; index -= 1) await tryStory({ ...story, steps: story.steps.toSpliced(index, 1) });
  }
  for (const index of story.steps.keys())
    for (const simpler of simplifyStep(story.steps[index]!))
      if (await tryStory({ ...story, steps: story.steps.with(index, simpler) })) break;
  for (const field of ["team", "targets", "isProductionOnly"] as const) {
    const { [field]: removed, ...spec } = story.spec;
    if (removed !== undefined) await tryStory({ ...story, spec });
  }
  await tryStory({ ...story, isClusterWide: false });
  return played;
}

function simplifyStep({ isWhileStopped, ...step }: Step): readonly Step[] {
  if (isWhileStopped === true) return [step];
  if (step.kind === "fail" && step.apps.length > 1) return step.apps.map((it) => ({ ...step, apps: [it] }));
  if ("clusters" in step && step.clusters.length > 1) return step.clusters.map((it) => ({ ...step, clusters: [it] }));
  return [];
}
