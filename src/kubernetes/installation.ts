import { getInstallationId } from "./delivery-object.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";

/**
 * The id by which Signalman finds its own comments, check runs and deployments on GitHub. It is the uid of the cluster in which
 * Signalman was first installed. Every Delivery stores it, so it moves with them to a new cluster.
 */
export class Installation {
  readonly clusterUid: string;
  #restoredId = "";

  constructor(clusterUid: string) {
    this.clusterUid = clusterUid;
  }

  get id(): string {
    return this.#restoredId || this.clusterUid;
  }

  /** Another cluster's id wins over this cluster's, because Signalman may have written Deliveries here before the restore. */
  restoreFrom(delivery: KubernetesObject): void {
    const id = getInstallationId(delivery);
    if (id !== this.clusterUid) this.#restoredId ||= id;
  }
}
