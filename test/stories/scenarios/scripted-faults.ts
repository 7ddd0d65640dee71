import { Dice } from "../../../simulator/simulation/dice.ts";
import { type Fault, type FaultAt, type FaultPlace, FaultPlan, faults } from "../../../simulator/simulation/fault-plan.ts";

const never: Readonly<Record<FaultPlace, number>> = { save: 0, list: 0, ask: 0, read: 0, write: 0, hook: 0, lease: 0 };

/** Injects only the faults that a scenario specifies. */
export class ScriptedFaults extends FaultPlan {
  readonly #next = new Map<FaultPlace, Fault[]>();

  constructor() {
    super(new Dice(1), never);
  }

  /** Injects this fault once, into the next effect at this place. */
  meetNext(place: FaultPlace, fault: Fault): void {
    this.#next.set(place, [...(this.#next.get(place) ?? []), fault]);
  }

  override latenessMs(): number {
    return 0;
  }

  override rateLimitMs(): number {
    return 60_000;
  }

  override draw<Place extends FaultPlace>(place: Place, host = ""): FaultAt<Place> | null {
    const fault = this.#next.get(place)?.shift();
    if (fault === undefined) return super.draw(place, host);
    this.injected += 1;
    return fault as FaultAt<Place>;
  }
}

/** The fault with this name at this place. Throws if there is none. */
export function faultAt(place: FaultPlace, name: string): Fault {
  const found = faults[place].find((it) => it === name);
  if (found === undefined) throw new Error(`no fault "${name}" of ${place}. Allowed: ${faults[place].join(", ")}`);
  return found;
}
