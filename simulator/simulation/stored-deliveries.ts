import type { DeliveryDocument } from "../../src/core/delivery/stream/delivery-document.ts";
import { sumUtf8Bytes } from "../../src/core/delivery/storage/delivery-write.ts";
import type { DeliveryStore, SaveResult } from "../../src/ports/ports.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Ledger } from "./ledger.ts";
import type { Life } from "./life.ts";

export interface StoreOptions {
  readonly life: Life;
  readonly faults: FaultPlan;
  readonly ledger: Ledger;
  readonly now: () => number;
  readonly shard: string;
}

/** The version of each Delivery, as one process last saw it. A write names the version that it replaces. */
type Versions = Map<string, number>;

interface Write {
  readonly name: string;
  /** null deletes the Delivery. */
  readonly document: DeliveryDocument | null;
}

/** The Deliveries of a world. They outlive every process, and a write may arrive after its process has ended. */
export class StoredDeliveries {
  readonly documents = new Map<string, DeliveryDocument>();
  /** The versions increase with every write and deletion. */
  readonly #versions: Versions = new Map();
  /** Writes that arrive only after the shard's next process has loaded its Deliveries, by shard. */
  readonly #belated = new Map<string, (() => void)[]>();
  /** The process that last wrote each Delivery. */
  readonly #writers = new Map<string, Life>();
  /** Deleted Deliveries that are restored for the next process, unless they are written again before it starts. */
  readonly #kept = new Map<string, DeliveryDocument>();

  /**
   * Deletes a Delivery by hand. `isKept` avoids losses that docs/guarantees.md does not cover: the Delivery is deleted only if
   * its last writer still runs, and is restored if a new process starts before it is written again.
   */
  delete(name: string, { isKept }: { isKept: boolean }): void {
    const document = this.documents.get(name);
    if (document === undefined || (isKept && this.#writers.get(name)?.isAlive !== true)) return;
    if (isKept) this.#kept.set(name, document);
    this.documents.delete(name);
    this.#versions.set(name, (this.#versions.get(name) ?? 0) + 1);
  }

  /** The Deliveries of one shard, for a process that starts. */
  read(shard: string): readonly DeliveryDocument[] {
    for (const [name, document] of this.#kept) if (document.spec.shard === shard) this.documents.set(name, document);
    this.#kept.clear();
    const stored = this.#of(shard);
    const belated = this.#belated.get(shard) ?? [];
    this.#belated.delete(shard);
    for (const arrive of belated) arrive();
    return stored;
  }

  #of(shard: string): readonly DeliveryDocument[] {
    return [...this.documents.values()].filter(({ spec }) => spec.shard === shard);
  }

  /** The store as one process sees it, beginning with the versions at its start. */
  storeOf(options: StoreOptions): DeliveryStore {
    const known: Versions = new Map(this.#versions);
    const write = async (name: string, document: DeliveryDocument | null) =>
      await this.#write(options, known, { name, document });
    return {
      load: async () => this.#of(options.shard),
      loadOthers: async () => await this.#readOthers(options),
      save: async (document) => await write(`${document.namespace}/${document.name}`, document),
      remove: async ({ namespace, name }) => await write(`${namespace}/${name}`, null),
    };
  }

  /** A shard evaluates a moved GitRepo only after this read. So the read is the initial observation of any unreported state. */
  async #readOthers({ life, faults, shard, ledger, now }: StoreOptions): Promise<readonly DeliveryDocument[]> {
    await life.goOn();
    const fault = faults.draw("list");
    if (fault === "killAfter") return await life.dieHere("while it read what other shards have stored");
    if (fault === "slow") await life.sleep(faults.slownessMs());
    if (fault === "refused") throw new Error("the API server answered 503");
    ledger.add({ kind: "look", ms: now(), sinceMs: now(), process: life.number, why: "take over", notification: "" });
    return [...this.documents.values()].filter(({ spec }) => spec.shard !== shard);
  }

  async #write(options: StoreOptions, known: Versions, write: Write): Promise<SaveResult> {
    const { life, faults } = options;
    await life.goOn();
    const fault = faults.draw("save");
    switch (fault) {
      case "refused":
        return { kind: "failed", reason: "the API server answered 503" };
      case "conflict":
        return { kind: "conflict", stored: this.documents.get(write.name) ?? null };
      case "killBefore":
        return await life.dieHere("before a save");
      case "killDuring":
        this.#leave(options.shard, () => this.#put(options, known, write));
        return await life.dieHere("during a save");
      case "slow":
        return await this.#arriveLater(options, known, write);
      case "lost":
      case "killAfter":
      case null:
        break;
    }
    const answer = this.#put(options, known, write);
    if (fault === "killAfter") return await life.dieHere("after a save");
    // After a lost response, the real store recognises its own write when it reads it back (kubernetes/delivery-store.ts).
    return fault === "lost" && answer.kind === "saved" ? { kind: "failed", reason: "no answer" } : answer;
  }

  /** Delays a write until the next process has loaded its Deliveries. */
  #leave(shard: string, arrive: () => void): void {
    this.#belated.set(shard, [...(this.#belated.get(shard) ?? []), arrive]);
  }

  /** A slow write. It arrives even if its process has died or lost the Lease. */
  async #arriveLater(options: StoreOptions, known: Versions, write: Write): Promise<SaveResult> {
    const { life, faults } = options;
    const answer = await new Promise<SaveResult>((resolve) =>
      life.onItsWay(faults.slownessMs(), () => resolve(this.#put(options, known, write))),
    );
    await life.goOn();
    return answer;
  }

  #put({ ledger, now, life, shard }: StoreOptions, known: Versions, { name, document }: Write): SaveResult {
    const version = this.#versions.get(name) ?? 0;
    if ((known.get(name) ?? 0) !== version) {
      known.set(name, version);
      return { kind: "conflict", stored: this.documents.get(name) ?? null };
    }
    this.#versions.set(name, version + 1);
    this.#kept.delete(name);
    this.#writers.set(name, life);
    known.set(name, version + 1);
    if (document === null) this.documents.delete(name);
    else this.documents.set(name, document);
    const streams = document?.spec.streams ?? [];
    ledger.add({
      kind: "save",
      ms: now(),
      sinceMs: now(),
      isLate: !life.isAlive,
      shard,
      name,
      bytes: sumUtf8Bytes(streams),
      streams,
    });
    return { kind: "saved" };
  }
}
