import { Dice } from "../../../simulator/simulation/dice.ts";
import { type Act, type App, apps, firstRelease, type Flow, type Method, sharedFolder, type Story } from "./story.ts";

/** A change and its subsequent reverts, each of which reverts the one before. */
interface Chain {
  readonly names: string[];
  readonly isBroken: boolean;
  readonly app: App;
  /** Only a file of its own can be picked or undone in part, and only a bump is overwritten. */
  readonly form: "file" | "stack" | "bump";
  /** The branches other than main that have the change. */
  readonly branches: Set<string>;
}

/** A longer chain would show nothing new. */
const revertsMax = 4;

/** The pauses between two merges of a round: none, while Fleet's Job starts, within a poll, and within the settle time. */
const pausesMs = [0, 500, 1_000, 1_500, 2_000, 3_000, 5_000, 8_000, 16_000, 25_000];

/** The same seed gives the same story on every host. */
export function drawStory(seed: number): Story {
  const dice = new Dice(seed).fork("story");
  const flow = dice.weighted<Flow>({ trunk: 4, promotion: 2, "cherry-pick": 1, release: 2 });
  const author = new Author(dice, flow);
  const webhookMs = dice.pick([null, null, null, 100, 1_500, 3_000]);
  const unchanged = dice.weighted({ skip: 2, report: 1 });
  return {
    flow,
    webhookMs,
    unchanged,
    // Five of nine stories have the README's settings.
    scope: new Dice(seed).fork("scope").weighted({ apps: unchanged === "skip" ? 5 : 1, gitRepo: 1 }),
    rounds: Array.from({ length: dice.between(3, 5) + (flow === "release" ? 2 : 0) }, () => author.round()),
  };
}

/** Generates only acts that are possible after the preceding acts. */
class Author {
  readonly #dice: Dice;
  readonly #flow: Flow;
  /** A chain ends when its lines are edited or fixed, because git could no longer revert it without a conflict. */
  #chains: readonly Chain[] = [];
  readonly #tags: string[] = [firstRelease.tag];
  readonly #usualMethod: Method;
  /** A team always uses the same method. After a squash, a merge would bring commits without their changes. */
  readonly #promotionMethod: Method;
  /** After a squashed promotion, a second edit of a file conflicts in the next one. */
  readonly #mayEdit: boolean;
  #pin: string = firstRelease.tag;
  #release = 1;
  #count = 0;
  #hasNewChange = false;

  constructor(dice: Dice, flow: Flow) {
    this.#dice = dice;
    this.#flow = flow;
    this.#usualMethod = this.#anyMethod();
    this.#promotionMethod = dice.weighted({ merge: 3, "fast-forward": 2, squash: 1 });
    this.#mayEdit = flow !== "promotion" || this.#promotionMethod !== "squash";
  }

  round(): readonly Act[] {
    const dice = this.#dice;
    const groups = Array.from({ length: dice.pick([1, 1, 2, 2, 2, 3]) }, (): readonly Act[] => [this.#onMain()]);
    const onward = dice.chance(0.7) ? this.#onward() : [];
    if (onward.length > 0) groups.push(onward);
    // Main gets new commits while production gets what was promoted.
    if (onward.length > 0 && dice.chance(0.4)) groups.push([this.#onMain()]);
    return groups.flatMap((acts, index) => (index === 0 ? acts : [{ kind: "pause", ms: dice.pick(pausesMs) }, ...acts]));
  }

  #onMain(): Act {
    const dice = this.#dice;
    const open = this.#chains.filter((it) => it.names.length <= revertsMax);
    const breaking = open.find((it) => it.isBroken && isIn(it));
    if (breaking !== undefined && dice.chance(0.6)) return this.#repair(breaking);
    const reverted = open.filter((it) => !isIn(it) && !it.isBroken);
    if (reverted.length > 0 && dice.chance(0.35)) return this.#revert(dice.pick(reverted));
    if (open.length > 0 && dice.chance(0.25)) return this.#revert(dice.pick(open));
    if (dice.chance(0.15)) return this.#outside();
    // A second fault would hide the rest of the story.
    const isBroken = breaking === undefined && dice.chance(0.25);
    // Bumps prefer the app of the last change, so that they often overlap.
    if (this.#mayEdit && dice.chance(0.35))
      return this.#bump(dice.pick([...apps, ...open.slice(-1).map((it) => it.app)]), isBroken);
    return this.#change(isBroken);
  }

  #change(isBroken: boolean): Act {
    const dice = this.#dice;
    const [name, app] = [this.#name(isBroken ? "broken" : "change"), dice.pick(apps)];
    const isStack = dice.chance(0.15);
    this.#chains = [...this.#chains, { names: [name], isBroken, app, form: isStack ? "stack" : "file", branches: new Set() }];
    this.#hasNewChange = true;
    const change = { kind: "change", name, folder: app, commits: dice.pick([1, 1, 2] as const), method: this.#method() } as const;
    if (!isStack) return change;
    return { ...change, stacked: { name: this.#name("top"), folder: dice.pick(apps), isDropped: dice.chance(0.25) } };
  }

  #outside(): Act {
    const folder = this.#dice.pick([".github", "docs", this.#mayEdit ? "README" : "docs", sharedFolder, sharedFolder] as const);
    return { kind: "change", name: this.#name("outside"), folder, commits: 1, method: this.#method() };
  }

  #bump(app: App, isBroken: boolean): Act {
    const name = this.#name(isBroken ? "broken" : "bump");
    const others = this.#chains.filter((it) => it.form !== "bump" || it.app !== app);
    this.#chains = [...others, { names: [name], isBroken, app, form: "bump", branches: new Set() }];
    this.#hasNewChange = true;
    return { kind: "bump", name, app, method: this.#methodOrPush() };
  }

  #repair(chain: Chain): Act {
    const { app, form, names } = chain;
    if (form === "bump" && this.#dice.chance(0.5)) return this.#bump(app, false);
    if (this.#dice.chance(0.7)) return this.#revert(chain);
    this.#chains = this.#chains.filter((it) => it !== chain);
    return { kind: "mend", name: this.#name("mend"), of: names[0] ?? "", app, method: this.#methodOrPush() };
  }

  #revert(chain: Chain): Act {
    const { names, form } = chain;
    const inPart = this.#mayEdit && form !== "bump" && names.length === 1 ? 3 : 0;
    const by = this.#dice.weighted({ git: 2, button: 1, "button, with a reason": 1, hand: 5, "hand, in part": inPart });
    if (by === "hand, in part") this.#chains = this.#chains.filter((it) => it !== chain);
    const [of = "", name] = [names.at(-1), this.#name("revert")];
    names.push(name);
    return { kind: "revert", name, of, by, method: this.#methodOrPush() };
  }

  #onward(): readonly Act[] {
    if (this.#flow === "release") return this.#releaseActs();
    if (this.#flow === "cherry-pick") return this.#pick("production");
    if (this.#flow === "trunk" || !this.#hasNewChange) return [];
    this.#hasNewChange = false;
    return [{ kind: "promote", name: this.#name("promotion"), method: this.#promotionMethod }];
  }

  #releaseActs(): readonly Act[] {
    const others = this.#tags.filter((it) => it !== this.#pin);
    if (others.length > 0 && this.#dice.chance(others.length > 1 ? 0.55 : 0.25)) return [this.#pinTo(this.#dice.pick(others))];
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
    const missing = this.#chains.filter(
      (it) => it.form === "file" && !it.isBroken && it.names.length === 1 && !it.branches.has(into),
    );
    if (missing.length === 0) return [];
    const { names, branches } = this.#dice.pick(missing);
    branches.add(into);
    return [{ kind: "pick", name: this.#name("pick"), of: names[0] ?? "", into, method: this.#method() }];
  }

  #methodOrPush(): Method | "push" {
    return this.#dice.chance(0.2) ? "push" : this.#method();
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

/** Whether main has the chain's lines. */
function isIn({ names }: Chain): boolean {
  return names.length % 2 === 1;
}
