import type { FleetChange } from "../../src/core/fleet/record.ts";
import type { CoreInput } from "../../src/core/step.ts";
import type { Dice } from "./dice.ts";
import type { SimulatedLease } from "./simulated-lease.ts";
import { SimulatedProcess, type Surroundings } from "./simulated-process.ts";
import { type ReplicaSetting, SimulatedReplica } from "./simulated-replica.ts";
import { simulatedSpan } from "./simulated-span.ts";
import { SimulatedWatch } from "./simulated-watch.ts";
import type { WatchedObjects } from "./watched-objects.ts";
import type { WatchCuts } from "./world-setting.ts";

type OfWorld =
  | "clock"
  | "faults"
  | "ledger"
  | "gitHub"
  | "access"
  | "deliveries"
  | "repositories"
  | "questions"
  | "seams"
  | "schedule";

/** The parts of one shard, and those that all shards of a world share. */
export interface ShardOptions extends Pick<Surroundings, OfWorld> {
  readonly objects: WatchedObjects;
  /** Unused if there is no election. */
  readonly lease: SimulatedLease;
  /** Empty for a single process without an election. */
  readonly replicas: readonly ReplicaSetting[];
  readonly cuts: WatchCuts;
  readonly dice: Dice;
  /** Fleet's current time. Fleet writes its objects before the product's clock advances. */
  readonly fleetMs: () => number;
  readonly notifications: () => readonly CoreInput[];
  /** The number of the next process of the world. */
  readonly numberOfNext: () => number;
  readonly onBegun: () => void;
}

/** The product for one Fleet shard: a single process, or replicas with an election. Dead processes restart. */
export class SimulatedShard {
  /** "" for the unnamed shard. */
  readonly name: string;
  process: SimulatedProcess | null = null;
  deaths = 0;
  /** The intervals in which a process was active, oldest first. `toMs` is Infinity for the current one. */
  readonly terms: { readonly fromMs: number; toMs: number }[] = [];
  readonly watch: SimulatedWatch;
  readonly #options: ShardOptions;
  readonly #replicas: readonly SimulatedReplica[];
  /** The replica that runs the current process; null if there is no election. */
  #holder: SimulatedReplica | null = null;

  constructor(name: string, options: ShardOptions) {
    const { clock, cuts, dice, fleetMs: nowMs, replicas } = options;
    this.name = name;
    this.#options = options;
    this.watch = new SimulatedWatch({ clock, cuts, nowMs, dice: dice.fork("watch"), shard: name });
    options.objects.join(this.watch);
    const leaseDice = dice.fork("lease");
    this.#replicas = replicas.map((setting) => this.#replicaOf(setting, leaseDice.fork(setting.name)));
  }

  /** Starts a single process at once. With replicas, a process starts when its replica acquires the Lease. */
  start(): void {
    if (this.#replicas.length === 0) this.#begin(null);
    for (const replica of this.#replicas) replica.start();
  }

  #replicaOf(setting: ReplicaSetting, dice: Dice): SimulatedReplica {
    const { clock, lease, seams, faults } = this.#options;
    const onAcquired = (held: AbortSignal) => this.#hold(held, replica);
    const replica = new SimulatedReplica(setting, { clock, faults, lease, seams, dice, onAcquired });
    return replica;
  }

  /** One term of a replica as the holder of the lease. */
  #hold(held: AbortSignal, replica: SimulatedReplica): void {
    const process = this.#begin(replica);
    this.#options.seams.held(held).addEventListener("abort", () => {
      this.#tell(`process ${process.life.number} has lost its lease`);
      process.end();
      this.#leave(process);
    });
  }

  /** Starts a process: it loads the Deliveries, lists the objects, and then begins to decide. */
  #begin(replica: SimulatedReplica | null): SimulatedProcess {
    const { objects, clock, deliveries, seams, notifications, numberOfNext, onBegun } = this.#options;
    const process: SimulatedProcess = new SimulatedProcess({
      ...this.#options,
      shard: this.name,
      schedule: (turn) =>
        this.#options.schedule(() => {
          turn();
          followSpan();
        }),
      staleSinceMs: () => this.watch.staleSinceMs(),
      onDeath: (why) => this.#died({ process, replica }, why),
      clockOf: (life) => replica?.clockOf(life) ?? clock,
      number: numberOfNext(),
    });
    this.process = process;
    this.terms.push({ fromMs: clock.now(), toMs: Infinity });
    this.#holder = replica;
    const { engine } = process;
    const feed = (input: CoreInput) => {
      engine.feed(input);
      for (const other of seams.beside(input)) engine.feed(other);
    };
    feed({ kind: "loaded", documents: seams.loaded(deliveries.read(this.name)) });
    for (const input of notifications()) engine.feed(input);
    const take = (change: FleetChange) => feed({ kind: "fleet", change: seams.fleet(change) });
    for (const change of this.watch.begin(objects.list())) take(change);
    this.watch.deliver = (changes) => {
      if (process.life.isAlive) for (const change of changes) take(change);
    };
    const followSpan = simulatedSpan(process, { watch: this.watch, clock, machine: replica?.clockOf(process.life) ?? clock });
    engine.feed({ kind: "synced" });
    onBegun();
    return process;
  }

  /** SIGTERM: the process shuts down gracefully, and another one follows. */
  async stop(): Promise<void> {
    const { process } = this;
    const replica = this.#holder;
    if (process === null) return;
    this.#tell(`process ${process.life.number} is told to stop`);
    // Its watches end first.
    this.#leave(process);
    this.watch.deliver = () => {};
    await process.drain();
    if (process.life.isKilled) return;
    process.end();
    await replica?.stop();
    this.#tell(`process ${process.life.number} has stopped`);
    this.#comeBack(replica);
  }

  #died({ process, replica }: { process: SimulatedProcess; replica: SimulatedReplica | null }, why: string): void {
    this.#tell(`killed: ${why}`);
    process.engine.stop();
    replica?.die(why);
    this.#leave(process);
    this.#comeBack(replica);
  }

  /** Ends the process's term, unless another process has replaced it already. */
  #leave(process: SimulatedProcess): void {
    const term = this.terms.at(-1);
    if (this.process !== process || term === undefined) return;
    term.toMs = this.#options.clock.now();
    this.process = null;
  }

  #comeBack(replica: SimulatedReplica | null): void {
    const { clock } = this.#options;
    this.deaths += 1;
    const downMs = 200 + ((this.deaths * 7_919) % 20_000);
    clock.wakeAt(clock.now() + downMs, () => (replica === null ? void this.#begin(null) : replica.start()));
  }

  #tell(text: string): void {
    const { ledger, clock } = this.#options;
    ledger.tell(clock.now(), this.name === "" ? text : `${text} (shard ${this.name})`);
  }
}
