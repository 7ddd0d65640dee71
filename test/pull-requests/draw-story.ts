import { Dice } from "../../simulator/simulation/dice.ts";
import { type Act, apps, firstRelease, type Flow, type Method, type Story } from "./story.ts";

/** A change, and the reverts that followed it, each of the one before. */
interface Chain {
  readonly names: string[];
  readonly isBroken: boolean;
  /** The branches other than main that have the change. */
  readonly branches: Set<string>;
}

/** Signalman promises to follow reverts of reverts for four steps. */
const revertsMax = 4;

/** Between two merges of a round: at once, while Fleet's Job starts, within a poll, and within the settle time. */
const pausesMs = [0, 500, 1_000, 1_500, 2_000, 3_000, 5_000, 8_000, 16_000, 25_000];

/** The same seed gives the same story on every host. */
export function drawStory(seed: number): Story {
  const dice = new Dice(seed).fork("story");
  const flow = dice.weighted<Flow>({ trunk: 4, promotion: 2, "cherry-pick": 1, release: 2 });
  const author = new Author(dice, flow);
  return {
    flow,
    webhookMs: dice.pick([null, null, null, 100, 1_500, 3_000]),
    unchanged: dice.weighted({ skip: 2, report: 1 }),
    rounds: Array.from({ length: dice.between(3, 5) }, () => author.round()),
  };
}

/** Draws only acts that are possible after those before them. */
class Author {
  readonly #dice: Dice;
  readonly #flow: Flow;
  readonly #chains: Chain[] = [];
  readonly #tags: string[] = [firstRelease.tag];
  readonly #usualMethod: Method;
  /** A team keeps to one. After a squash, a merge would bring commits whose changes it does not bring. */
  readonly #promotionMethod: Method;
  #pin: string = firstRelease.tag;
  #release = 1;
  #count = 0;
  #hasNewChange = false;

  constructor(dice: Dice, flow: Flow) {
    this.#dice = dice;
    this.#flow = flow;
    this.#usualMethod = this.#anyMethod();
    this.#promotionMethod = dice.weighted({ merge: 3, "fast-forward": 2, squash: 1 });
  }

  round(): readonly Act[] {
    const dice = this.#dice;
    const groups = Array.from({ length: dice.pick([1, 1, 2, 2, 2, 3]) }, (): readonly Act[] => [this.#onMain()]);
    const onward = dice.chance(0.7) ? this.#onward() : [];
    if (onward.length > 0) groups.push(onward);
    // Main lives on while production gets what was promoted.
    if (onward.length > 0 && dice.chance(0.4)) groups.push([this.#onMain()]);
    return groups.flatMap((acts, index) => (index === 0 ? acts : [{ kind: "pause", ms: dice.pick(pausesMs) }, ...acts]));
  }

  #onMain(): Act {
    const dice = this.#dice;
    const open = this.#chains.filter((it) => it.names.length <= revertsMax);
    const breaking = open.find((it) => it.isBroken && isIn(it));
    if (breaking !== undefined && dice.chance(0.5)) return this.#revert(breaking);
    const reverted = open.filter((it) => !isIn(it) && !it.isBroken);
    if (reverted.length > 0 && dice.chance(0.35)) return this.#revert(dice.pick(reverted));
    if (open.length > 0 && dice.chance(0.25)) return this.#revert(dice.pick(open));
    // A broken marker that could not be reverted any more would hide the rest of the story.
    const isBroken = breaking === undefined && dice.chance(0.2);
    const name = this.#name(isBroken ? "broken" : "change");
    this.#chains.push({ names: [name], isBroken, branches: new Set() });
    this.#hasNewChange = true;
    return {
      kind: "change",
      name,
      app: dice.pick(apps),
      isBroken,
      commits: dice.pick([1, 1, 2] as const),
      method: this.#method(),
    };
  }

  #revert({ names }: Chain): Act {
    const of = names.at(-1) ?? "";
    const name = this.#name("revert");
    names.push(name);
    const method = this.#dice.chance(0.2) ? "push" : this.#method();
    return { kind: "revert", name, of, by: this.#dice.pick(["git", "button"] as const), method };
  }

  #onward(): readonly Act[] {
    if (this.#flow === "release") return this.#releaseActs();
    if (this.#flow === "cherry-pick") return this.#pick("production");
    if (this.#flow === "trunk" || !this.#hasNewChange) return [];
    this.#hasNewChange = false;
    return [{ kind: "promote", name: this.#name("promotion"), method: this.#promotionMethod }];
  }

  #releaseActs(): readonly Act[] {
    const earlier = this.#tags.slice(0, this.#tags.indexOf(this.#pin));
    if (earlier.length > 0 && this.#dice.chance(0.4)) return [this.#pinTo(earlier.at(-1) ?? "")];
    const backport = this.#dice.chance(0.5) ? this.#pick(`release-${this.#release}`) : [];
    if (backport.length === 0) this.#release += 1;
    const branch = `release-${this.#release}`;
    if (backport.length === 0) for (const chain of this.#chains) chain.branches.add(branch);
    const tag = `v${this.#release}.0.${this.#tags.filter((it) => it.startsWith(`v${this.#release}.`)).length}`;
    this.#tags.push(tag);
    const made: readonly Act[] = backport.length > 0 ? backport : [{ kind: "branch", name: branch }];
    return [...made, { kind: "tag", name: tag, branch }, this.#pinTo(tag)];
  }

  #pinTo(tag: string): Act {
    this.#pin = tag;
    return { kind: "pin", tag };
  }

  #pick(into: string): readonly Act[] {
    const missing = this.#chains.filter((it) => !it.isBroken && it.names.length === 1 && !it.branches.has(into));
    if (missing.length === 0) return [];
    const { names, branches } = this.#dice.pick(missing);
    branches.add(into);
    return [{ kind: "pick", name: this.#name("pick"), of: names[0] ?? "", into, method: this.#method() }];
  }

  #method(): Method {
    return this.#dice.chance(0.6) ? this.#usualMethod : this.#anyMethod();
  }

  #anyMethod(): Method {
    return this.#dice.weighted({ merge: 3, squash: 3, rebase: 2, "fast-forward": 1 });
  }

  #name(kind: string): string {
    this.#count += 1;
    return `${kind}-${this.#count}`;
  }
}

/** Whether main has the chain's marker. */
function isIn({ names }: Chain): boolean {
  return names.length % 2 === 1;
}
