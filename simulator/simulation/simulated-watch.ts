import type { FleetChange, RecordChange } from "../../src/core/fleet/record.ts";
import { filterByShard } from "../../src/core/fleet/filter-by-shard.ts";
import type { Clock } from "../../src/clock/clock.ts";
import type { Dice } from "./dice.ts";
import type { WatchCuts } from "./world-setting.ts";

interface Pending {
  readonly writtenMs: number;
  readonly change: RecordChange;
}

export interface WatchOptions {
  readonly clock: Clock;
  readonly dice: Dice;
  readonly cuts: WatchCuts;
  readonly nowMs: () => number;
  /** The watched shard. GitRepos of other shards appear as `elsewhere`, and their other objects do not appear. */
  readonly shard: string;
}

/**
 * One shard's watches on Fleet's objects. Changes of one kind arrive in order, but each kind has its own lag, so kinds overtake
 * each other.
 *
 * Sometimes a watch is cut, and the missed changes arrive late in one batch. A resumed watch delivers them all. A relist (after
 * 410) omits the intermediate states. At the same rate as cuts, a batch's last change arrives twice.
 */
export class SimulatedWatch {
  readonly #pending = new Map<string, Pending[]>();
  readonly #relistDice: Dice;
  readonly #repeatDice: Dice;
  /** The uids of the objects that are currently in the process's cache. */
  readonly #told = new Set<string>();
  readonly #options: WatchOptions;
  /** Receives the changes; replaced for each process. */
  deliver: (changes: readonly FleetChange[]) => void = () => {};
  /** The number of faults that this watch has had. */
  disturbances = 0;
  /** The start and end times of all cuts. */
  readonly breaks: number[] = [];
  isCalm = false;
  /** The time of the last list. What happened before it was not watched. */
  listedMs = 0;

  constructor(options: WatchOptions) {
    this.#options = options;
    this.#relistDice = options.dice.fork("relist");
    this.#repeatDice = options.dice.fork("repeat");
  }

  /** Returns the initial list for a new process, and drops the changes that were in flight to the previous process. */
  begin(listed: readonly RecordChange[]): readonly FleetChange[] {
    this.#pending.clear();
    this.#told.clear();
    this.listedMs = this.#options.clock.now();
    return this.#selected(listed);
  }

  /** The time of the oldest undelivered change. The product's view may be out of date since then. */
  staleSinceMs(): number {
    const waiting = [...this.#pending.values()].map((it) => it[0]?.writtenMs ?? Infinity);
    return Math.min(this.#options.clock.now(), ...waiting);
  }

  see(kind: string, change: RecordChange): void {
    const { clock, dice, cuts, nowMs } = this.#options;
    const waiting = this.#pending.get(kind);
    const pending = { writtenMs: nowMs(), change };
    if (waiting !== undefined) {
      waiting.push(pending);
      return;
    }
    const batch = [pending];
    this.#pending.set(kind, batch);
    const isCut = this.#isDisturbed(dice);
    const lagMs = isCut ? dice.between(1_000, cuts.mostMs) : dice.between(2, 200);
    if (isCut) this.breaks.push(nowMs(), nowMs() + lagMs);
    const isTooOld = isCut && this.#relistDice.chance(0.5);
    clock.wakeAt(nowMs() + lagMs, () => this.#arrive(kind, { batch, isTooOld }));
  }

  #arrive(kind: string, { batch, isTooOld }: { batch: readonly Pending[]; isTooOld: boolean }): void {
    if (this.#pending.get(kind) !== batch) return;
    this.#pending.delete(kind);
    if (isTooOld) this.listedMs = this.#options.clock.now();
    const all = batch.map(({ change }) => change);
    const selected = this.#selected(isTooOld ? this.#asListed(all) : all);
    this.deliver(this.#isDisturbed(this.#repeatDice) ? [...selected, ...selected.slice(-1)] : selected);
  }

  /** Imitates the reflector's relist: first the deletions, then the last state of each remaining object. */
  #asListed(changes: readonly RecordChange[]): readonly RecordChange[] {
    const last = [...new Map(changes.map((it) => [uidOf(it), it])).values()];
    const gone = last.filter((it) => it.kind === "remove" && this.#told.has(it.uid));
    return [...gone, ...last.filter((it) => it.kind === "put")];
  }

  /**
   * Imitates a label selector: an object that stops matching appears deleted, and one that never matched is not delivered. All
   * shards see all GitRepos.
   */
  #selected(changes: readonly RecordChange[]): readonly FleetChange[] {
    const { shard } = this.#options;
    return changes.flatMap((change): FleetChange[] => {
      if (change.kind === "remove") return this.#told.delete(change.uid) ? [change] : [];
      const { record } = change;
      if (record.kind === "GitRepo" || !("shard" in record) || record.shard === shard) {
        this.#told.add(record.uid);
        return [filterByShard(change, shard)];
      }
      return this.#told.delete(record.uid) ? [{ kind: "remove", recordKind: record.kind, uid: record.uid }] : [];
    });
  }

  /** Draws a fault at the world's rate. */
  #isDisturbed(dice: Dice): boolean {
    const { cuts } = this.#options;
    if (this.isCalm || !dice.chance(cuts.rate)) return false;
    this.disturbances += 1;
    return true;
  }
}

function uidOf(change: RecordChange): string {
  return change.kind === "put" ? change.record.uid : change.uid;
}
