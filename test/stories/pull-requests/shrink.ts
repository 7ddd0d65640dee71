import { knownFaultOf } from "./known-faults.ts";
import type { Played } from "./play.ts";
import type { Story } from "./story.ts";

/** Removes acts one at a time, as long as a finding of the same kind as the first remains. */
export async function shrink(played: Played, playAgain: (story: Story) => Promise<Played>): Promise<Played> {
  const [kind] = kindsIn(played);
  let shortest = played;
  for (let index = played.story.rounds.flat().length - 1; index >= 0; index -= 1) {
    const left = shortest.story.rounds.flat()[index];
    if (left === undefined) continue;
    const rounds = shortest.story.rounds.map((acts) => acts.filter((it) => it !== left)).filter((acts) => acts.length > 0);
    // A story cannot run without an act that a later act refers to.
    const shorter = await playAgain({ ...shortest.story, rounds }).catch(() => null);
    if (shorter !== null && kindsIn(shorter).includes(kind!)) shortest = shorter;
  }
  return shortest;
}

/** The rule alone is not enough: a new fault would shrink into a known one that breaks the same rule. */
function kindsIn(played: Played): readonly string[] {
  return played.findings.map((it) => `${it.rule} ${knownFaultOf(it, played)}`);
}
