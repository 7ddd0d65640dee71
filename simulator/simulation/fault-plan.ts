import { limits } from "../../src/core/limits.ts";
import type { Dice } from "./dice.ts";

/** Where something can go wrong, and what. Each name is one fault; the ports say what it means there. */
export const faults = {
  save: ["refused", "lost", "conflict", "killBefore", "killDuring", "killAfter", "slow"],
  list: ["refused", "slow", "killAfter"],
  ask: ["unavailable", "limited", "slow", "killAfter"],
  read: ["status500", "reset", "limited", "slow"],
  write: ["status502", "resetBefore", "resetAfter", "lost502", "limited", "secondary", "killBefore", "killAfter", "slow"],
  hook: ["status503", "limited", "resetAfter", "lost500", "refused", "killBefore", "killAfter", "slow", "hang", "late"],
  lease: ["unavailable", "lost", "slow", "cut"],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** Faults that always last for a while, and never hit just one request. */
type Lasting = { read: "forbidden" | "missing"; write: "forbidden" | "missing" };

export type FaultPlace = keyof typeof faults;
export type FaultAt<Place extends FaultPlace> =
  | (typeof faults)[Place][number]
  | (Place extends keyof Lasting ? Lasting[Place] : never);
export type Fault = FaultAt<FaultPlace>;

/** Every request at one place fails in one way. */
export interface Outage {
  readonly place: FaultPlace;
  readonly fault: Fault;
  /** Of a receiver; "" for all that is asked there. */
  readonly host: string;
}

/** In such a share of places everything can go wrong; in the others one or two things do, over and over, and so meet each other. */
const allKindsShare = 0.4;

/** Draws faults until they end. `rates` is how often one happens at each place. */
export class FaultPlan {
  injected = 0;
  /** Where anything went wrong. */
  readonly places = new Set<FaultPlace>();
  readonly #dice: Dice;
  readonly #limitDice: Dice;
  readonly #lateDice: Dice;
  readonly #rates: Readonly<Record<FaultPlace, number>>;
  /** The faults that can happen at each place in this world. */
  readonly #kinds: { readonly [Place in FaultPlace]: readonly (typeof faults)[Place][number][] };
  readonly #outages = new Set<Outage>();
  #isOver = false;

  constructor(dice: Dice, rates: Readonly<Record<FaultPlace, number>>) {
    this.#dice = dice;
    this.#limitDice = dice.fork("limits");
    this.#lateDice = dice.fork("late");
    this.#rates = rates;
    const kindDice = dice.fork("kinds");
    const some = <Fault>(all: readonly Fault[]) =>
      kindDice.chance(allKindsShare) ? all : [kindDice.pick(all), kindDice.pick(all)];
    this.#kinds = {
      save: some(faults.save),
      list: some(faults.list),
      ask: some(faults.ask),
      read: some(faults.read),
      write: some(faults.write),
      hook: some(faults.hook),
      lease: some(faults.lease),
    };
  }

  /** From now on everything works. */
  end(): void {
    this.#isOver = true;
  }

  /** Something is down until the answer is called. */
  takeDown(outage: Outage): () => void {
    this.#outages.add(outage);
    return () => void this.#outages.delete(outage);
  }

  /** `host`: whom a webhook is for. */
  draw<Place extends FaultPlace>(place: Place, host = ""): FaultAt<Place> | null {
    if (this.#isOver) return null;
    for (const outage of this.#outages) {
      if (outage.place !== place || (outage.host !== "" && outage.host !== host)) continue;
      this.#inject(place);
      return outage.fault as FaultAt<Place>;
    }
    if (!this.#dice.chance(this.#rates[place])) return null;
    this.#inject(place);
    return this.#dice.pick<(typeof faults)[Place][number]>(this.#kinds[place]);
  }

  #inject(place: FaultPlace): void {
    this.injected += 1;
    this.places.add(place);
  }

  /** How long something slow takes (milliseconds); within every time-out of the product. */
  slownessMs(): number {
    return this.#dice.between(50, 8_000);
  }

  /** How long nothing goes through (milliseconds): within a lease's time, or longer. */
  outageMs(): number {
    return this.#dice.between(3_000, 40_000);
  }

  /** How long after its answer was lost a write takes effect (milliseconds): at once, or until GitHub would cut it. */
  latenessMs(): number {
    return this.#lateDice.chance(0.5) ? 0 : this.#lateDice.between(1, limits.gitHubRequestMs - 1);
  }

  /** How long a rate limit of GitHub's is used up (milliseconds): a minute at most, or most of an hour. */
  rateLimitMs(): number {
    return this.#limitDice.between(1_000, this.#limitDice.chance(0.1) ? 3_000_000 : 60_000);
  }

  /** How long a receiver asks to be left alone (seconds). */
  restSeconds(): number {
    return this.#dice.between(1, 60);
  }
}
