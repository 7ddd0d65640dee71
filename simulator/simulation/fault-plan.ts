import { limits } from "../../src/core/limits.ts";
import type { Dice } from "./dice.ts";

/** The possible faults at each place. The simulated ports define the effect of each fault. */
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
  /** A receiver's host, or a kind of git query; "" for all requests at that place. */
  readonly host: string;
}

/** The fraction of places that get every kind of fault. The others get one or two kinds, which then repeat and combine often. */
const allKindsShare = 0.4;

/** Draws faults until `end` is called. `rates` is the probability of a fault at each place. */
export class FaultPlan {
  injected = 0;
  /** The places at which a fault was injected. */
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

  /** Stops injecting faults. */
  end(): void {
    this.#isOver = true;
  }

  /** Starts an outage. The returned function ends it. */
  takeDown(outage: Outage): () => void {
    this.#outages.add(outage);
    return () => void this.#outages.delete(outage);
  }

  /** `host` is as in `Outage`. */
  draw<Place extends FaultPlace>(place: Place, host = ""): FaultAt<Place> | null {
    const lasting = this.outageAt(place, host);
    if (lasting !== null || this.#isOver || !this.#dice.chance(this.#rates[place])) return lasting;
    this.#inject(place);
    return this.#dice.pick<(typeof faults)[Place][number]>(this.#kinds[place]);
  }

  outageAt<Place extends FaultPlace>(place: Place, host: string): FaultAt<Place> | null {
    if (this.#isOver) return null;
    for (const outage of this.#outages) {
      if (outage.place !== place || (outage.host !== "" && outage.host !== host)) continue;
      this.#inject(place);
      return outage.fault as FaultAt<Place>;
    }
    return null;
  }

  #inject(place: FaultPlace): void {
    this.injected += 1;
    this.places.add(place);
  }

  /** The duration of a slow request, in milliseconds. It is below every timeout of the product. */
  slownessMs(): number {
    return this.#dice.between(50, 8_000);
  }

  /** The duration of a network cut, in milliseconds. It may be shorter or longer than the Lease duration. */
  outageMs(): number {
    return this.#dice.between(3_000, 40_000);
  }

  /** The delay until a write whose response was lost takes effect, in milliseconds: from 0 to GitHub's request timeout. */
  latenessMs(): number {
    return this.#lateDice.chance(0.5) ? 0 : this.#lateDice.between(1, limits.gitHubRequestMs - 1);
  }

  /** How long a GitHub rate limit stays exhausted, in milliseconds: either up to a minute, or up to most of an hour. */
  rateLimitMs(): number {
    return this.#limitDice.between(1_000, this.#limitDice.chance(0.1) ? 3_000_000 : 60_000);
  }

  /** A receiver's `Retry-After`, in seconds. */
  restSeconds(): number {
    return this.#dice.between(1, 60);
  }
}
