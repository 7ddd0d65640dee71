import type { Clock } from "../../src/clock/clock.ts";
import { Lease } from "../../src/kubernetes/lease.ts";
import type { Dice } from "./dice.ts";
import type { FaultPlan } from "./fault-plan.ts";
import { Life } from "./life.ts";
import type { Seams } from "./seams.ts";
import type { SimulatedLease } from "./simulated-lease.ts";

/** One replica of a world: its name and its clock skew. */
export interface ReplicaSetting {
  readonly name: string;
  readonly skewMs: number;
}

/** The maximum clock skew of a machine. */
export const skewMaxMs = 10_000;

export interface ReplicaSurroundings {
  readonly clock: Clock;
  readonly faults: FaultPlan;
  readonly lease: SimulatedLease;
  readonly seams: Seams;
  readonly dice: Dice;
  /** Called when the replica acquires the Lease. It holds the Lease until `held` is aborted. */
  readonly onAcquired: (held: AbortSignal) => void;
}

/** One replica. It runs the product's leader election until it is killed, and restarts under the same name. */
export class SimulatedReplica {
  readonly #setting: ReplicaSetting;
  readonly #surroundings: ReplicaSurroundings;
  #life: Life | null = null;
  #lease: Lease | null = null;

  constructor(setting: ReplicaSetting, surroundings: ReplicaSurroundings) {
    this.#setting = setting;
    this.#surroundings = surroundings;
  }

  get name(): string {
    return this.#setting.name;
  }

  /** The clock of its machine. */
  clockOf(life: Life): Clock {
    const { clock } = this.#surroundings;
    const { skewMs } = this.#setting;
    return {
      now: () => clock.now() + skewMs,
      wakeAt: (atMs, wake) =>
        clock.wakeAt(atMs - skewMs, () => {
          if (life.isAlive) wake();
        }),
    };
  }

  start(): void {
    const { clock, faults, lease, seams, dice, onAcquired } = this.#surroundings;
    const life = new Life(clock, () => {});
    this.#life = life;
    this.#lease = new Lease({
      client: seams.lease(lease.clientOf({ life, faults, now: () => clock.now() })),
      clock: this.clockOf(life),
      random: dice.random,
      namespace: "signalman",
      name: "signalman",
      identity: this.name,
      onAcquired,
      onProblem: () => {},
    });
  }

  /** SIGTERM: the Lease is released. */
  async stop(): Promise<void> {
    await this.#lease?.stop();
    this.#life?.end();
  }

  /** Killed with -9: the Lease is not released. */
  die(why: string): void {
    this.#life?.die(why);
  }
}
