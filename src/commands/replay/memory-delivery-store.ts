import type { DeliveryDocument } from "../../core/delivery/stream/delivery-document.ts";
import type { DeliveryStore, SaveResult } from "../../ports/ports.ts";

/** Keeps Deliveries in memory, because `replay` does not write to a cluster. */
export class MemoryDeliveryStore implements DeliveryStore {
  readonly #documents = new Map<string, DeliveryDocument>();

  async load(): Promise<readonly DeliveryDocument[]> {
    return [...this.#documents.values()];
  }

  async loadOthers(): Promise<readonly DeliveryDocument[]> {
    return [];
  }

  async save(document: DeliveryDocument): Promise<SaveResult> {
    this.#documents.set(`${document.namespace}/${document.name}`, document);
    return { kind: "saved" };
  }

  async remove({ namespace, name }: { namespace: string; name: string }): Promise<SaveResult> {
    this.#documents.delete(`${namespace}/${name}`);
    return { kind: "saved" };
  }
}
