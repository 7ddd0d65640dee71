import { KubernetesError } from "../../src/kubernetes/kubernetes-error.ts";
import type { KubernetesObject } from "../../src/kubernetes/kubernetes-object.ts";
import { type LeaseClient, leaseRenewDeadlineMs } from "../../src/kubernetes/lease.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Life } from "./life.ts";

export interface LeaseWay {
  readonly life: Life;
  readonly faults: FaultPlan;
  readonly now: () => number;
}

/** A world's Lease on the API server, and each replica's client for it. It outlives every replica. */
export class SimulatedLease {
  #stored: KubernetesObject | null = null;
  #revision = 0;
  #removedMs = -Infinity;
  /** The time at which the Lease was last created. */
  #createdMs = -Infinity;

  /** A client for one replica's lifetime. Sometimes its connection is cut for longer than the Lease duration. */
  clientOf({ life, faults, now }: LeaseWay): LeaseClient {
    let cutUntilMs = 0;
    let lookedMs = -Infinity;
    const call = async (signal: AbortSignal, work: () => KubernetesObject): Promise<KubernetesObject> => {
      await life.goOn();
      const fault = faults.draw("lease");
      if (fault === "cut") cutUntilMs = now() + faults.outageMs();
      if (now() < cutUntilMs) return await life.hang(signal);
      if (fault === "unavailable") throw new KubernetesError({ status: 503, reason: "ServiceUnavailable", message: "503" });
      if (fault === "slow") await life.sleep(faults.slownessMs());
      // The request takes effect even if the caller has given up. That caller gets no response.
      const answer = work();
      if (fault === "lost" || signal.aborted) return await life.hang(signal);
      return answer;
    };
    const read = () => {
      const isExcepted = lookedMs < this.#createdMs && now() < this.#removedMs + leaseRenewDeadlineMs;
      if (isExcepted) throw new KubernetesError({ status: 503, reason: "ServiceUnavailable", message: "503" });
      return this.#read();
    };
    return {
      get: async (_, { signal }) => {
        const stored = await call(signal, read);
        lookedMs = now();
        return stored;
      },
      create: async (_, object, { signal }) =>
        await call(signal, () => {
          const created = this.#write(object as KubernetesObject, null);
          this.#createdMs = now();
          return created;
        }),
      replace: async (_, object, { signal }) => await call(signal, () => this.#write(object as KubernetesObject, this.#read())),
    };
  }

  /**
   * Deletes the Lease by hand; false if there is none. A replica that never saw this Lease cannot detect its holder, so a single
   * sender is not guaranteed (docs/reference/guarantees-in-detail.md). That replica's reads therefore fail until the holder must
   * have detected the deletion.
   */
  remove(nowMs: number): boolean {
    const wasThere = this.#stored !== null;
    this.#stored = null;
    this.#removedMs = nowMs;
    return wasThere;
  }

  /** Edits the Lease by hand to name another holder, which never renews it; false if there is no Lease. */
  nameHolder(holderIdentity: string): boolean {
    if (this.#stored === null) return false;
    const spec = { ...(this.#stored["spec"] as object), holderIdentity };
    const edited: KubernetesObject = { ...this.#stored, spec };
    this.#write(edited, this.#stored);
    return true;
  }

  #read(): KubernetesObject {
    if (this.#stored === null) throw new KubernetesError({ status: 404, reason: "NotFound", message: "not found" });
    return this.#stored;
  }

  /** Replaces the version `before`, or creates the Lease if `before` is null. Anything else is a conflict. */
  #write(object: KubernetesObject, before: KubernetesObject | null): KubernetesObject {
    const isCurrent =
      before === null ? this.#stored === null : object.metadata.resourceVersion === before.metadata.resourceVersion;
    if (!isCurrent) throw new KubernetesError({ status: 409, reason: "Conflict", message: "written by another" });
    this.#revision += 1;
    this.#stored = { ...object, metadata: { ...object.metadata, uid: "lease", resourceVersion: String(this.#revision) } };
    return this.#stored;
  }
}
