import type { Played } from "./play.ts";
import type { Story } from "./story.ts";

/** Leaves out one act after another, as long as the first finding's rule is still broken. */
export async function shrink(played: Played, playAgain: (story: Story) => Promise<Played>): Promise<Played> {
  const rule = played.findings[0]?.rule;
  let shortest = played;
  for (let index = played.story.rounds.flat().length - 1; index >= 0; index -= 1) {
    const left = shortest.story.rounds.flat()[index];
    if (left === undefined) continue;
    const rounds = shortest.story.rounds.map((acts) => acts.filter((it) => it !== left)).filter((acts) => acts.length > 0);
    // A story cannot be played without an act that a later one names.
    const shorter = await playAgain({ ...shortest.story, rounds }).catch(() => null);
    if (shorter?.findings.some((it) => it.rule === rule) === true) shortest = shorter;
  }
  return shortest;
}
