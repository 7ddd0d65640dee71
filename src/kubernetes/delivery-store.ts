import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { DeliveryStore, SaveAnswer } from "../ports/ports.ts";
import type { KubernetesClient } from "./client.ts";
import {
  deliverySelector,
  fromDeliveryObject,
  installationOf,
  nonceOf,
  othersSelector,
  toDeliveryObject,
} from "./delivery-object.ts";
import type { Installation } from "./installation.ts";
import { KubernetesError, asKubernetesError } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { listEach } from "./list-each.ts";
import { resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

export interface KubernetesDeliveryStoreOptions {
  readonly client: KubernetesClient;
  readonly shard: string;
  readonly installation: Installation;
  /** Never the same twice: `crypto.randomUUID`. */
  readonly nonce: () => string;
}

interface Identity {
  readonly namespace: string;
  readonly name: string;
}

/** The facts that this process knows of one stored Delivery. */
interface Known {
  /** "" if the Delivery does not exist, as far as this process knows. */
  resourceVersion: string;
  /** Nonces of our writes with an unknown outcome. They may still take effect, and must not count as conflicts then. */
  readonly open: Set<string>;
}

/** Several writes are open only while the API server is down. Above this limit, the oldest are forgotten. */
const openWritesMax = 10;

/**
 * Stores Deliveries as objects of `deliveries.signalman.dev`. Each write names the version that it replaces, so no update is
 * lost. It also carries a nonce, so it can be recognised in the stored object if the response is lost. core/delivery issues one
 * write at a time for each Delivery.
 */
export class KubernetesDeliveryStore implements DeliveryStore {
  readonly #options: KubernetesDeliveryStoreOptions;
  readonly #known = new Map<string, Known>();

  constructor(options: KubernetesDeliveryStoreOptions) {
    this.#options = options;
  }

  /** All Deliveries of the shard. Throws KubernetesError. */
  async load(signal: AbortSignal): Promise<readonly DeliveryDocument[]> {
    const { shard, installation } = this.#options;
    const objects = await this.#list(deliverySelector(shard), signal);
    this.#known.clear();
    const documents = objects.map((object) => this.#learn(object));
    // A new shard belongs to the installation of the others.
    if (objects.length === 0) {
      for (const other of await this.#list(othersSelector(shard), signal)) installation.learnFrom(other);
    }
    await this.#relabel(objects, signal);
    return documents;
  }

  /**
   * Gives the installation's id to Deliveries that lack it, because a backup may come before their next message. A failure does
   * not hold up reporting: every save writes the id too.
   */
  async #relabel(objects: readonly KubernetesObject[], signal: AbortSignal): Promise<void> {
    for (const object of objects.filter((it) => installationOf(it) !== this.#options.installation.id)) {
      const document = fromDeliveryObject(object);
      const known = this.#knownOf(document);
      const nonce = this.#options.nonce();
      try {
        this.#learn(await this.#write(document, { nonce, resourceVersion: known.resourceVersion }, signal));
      } catch {
        this.#leaveOpen(known, nonce);
        return;
      }
    }
  }

  /** Throws KubernetesError. */
  async loadOthers(signal: AbortSignal): Promise<readonly DeliveryDocument[]> {
    return (await this.#list(othersSelector(this.#options.shard), signal)).map(fromDeliveryObject);
  }

  async #list(labelSelector: string, signal: AbortSignal): Promise<readonly KubernetesObject[]> {
    const objects: KubernetesObject[] = [];
    const onItem = (object: unknown) => objects.push(object as KubernetesObject);
    await listEach(this.#options.client, { resource: resources.deliveries, labelSelector, onItem }, signal);
    return objects;
  }

  async save(document: DeliveryDocument, signal: AbortSignal): Promise<SaveAnswer> {
    const known = this.#knownOf(document);
    const nonce = this.#options.nonce();
    try {
      this.#learn(await this.#write(document, { nonce, resourceVersion: known.resourceVersion }, signal));
      return { kind: "saved" };
    } catch (error) {
      const refusal = asKubernetesError(error);
      // Nothing can be stored in a deleted namespace, so do not wait. The last messages about its GitRepos are sent from memory.
      if (refusal.isNamespaceGone) return { kind: "saved" };
      if (refusal.status === 409) return this.#settleConflict(document, refusal, signal);
      if (refusal.status === 404) return this.#gone(document, known, refusal);
      if (!refusal.isUnknown) return failed(refusal);
      this.#leaveOpen(known, nonce);
      return this.#settleUnknown(document, { nonce, refusal }, signal);
    }
  }

  async remove(identity: Identity, signal: AbortSignal): Promise<SaveAnswer> {
    const { resourceVersion } = this.#knownOf(identity);
    try {
      const preconditions = resourceVersion === "" ? {} : { preconditions: { resourceVersion } };
      await this.#options.client.delete(resourcePath(resources.deliveries, identity), { signal, ...preconditions });
      this.#known.delete(keyOf(identity));
      return { kind: "saved" };
    } catch (error) {
      const refusal = asKubernetesError(error);
      if (refusal.status !== 404 && refusal.status !== 409 && !refusal.isUnknown) return failed(refusal);
      const stored = await this.#read(identity, signal);
      if (stored === "gone") return { kind: "saved" };
      if (stored instanceof KubernetesError) return failed(stored);
      if (refusal.status !== 409) return failed(refusal);
      const isOurs = this.#isOurs(stored);
      const found = this.#learn(stored);
      return isOurs ? this.remove(identity, signal) : { kind: "conflict", stored: found };
    }
  }

  #write(
    document: DeliveryDocument,
    write: { readonly nonce: string; readonly resourceVersion: string },
    signal: AbortSignal,
  ): Promise<KubernetesObject> {
    const { client, installation } = this.#options;
    const { namespace, name } = document;
    const object = toDeliveryObject(document, { ...write, installation: installation.id });
    const options = { signal, isMetadataEnough: true };
    if (write.resourceVersion === "") return client.create(resourcePath(resources.deliveries, { namespace }), object, options);
    return client.replace(resourcePath(resources.deliveries, { namespace, name }), object, options);
  }

  /**
   * Handles a 409. If the conflicting write was our own, with a lost response, saves again on top of it. This happens at most
   * once, because `#learn` clears the open writes.
   */
  async #settleConflict(document: DeliveryDocument, refusal: KubernetesError, signal: AbortSignal): Promise<SaveAnswer> {
    const stored = await this.#read(document, signal);
    if (stored === "gone") return { kind: "conflict", stored: null };
    if (stored instanceof KubernetesError) return failed(refusal);
    const isOurs = this.#isOurs(stored);
    const found = this.#learn(stored);
    return isOurs ? this.save(document, signal) : { kind: "conflict", stored: found };
  }

  /** Handles a 404. For a replace, the Delivery was deleted. For a create, the CRD is missing. */
  #gone(document: DeliveryDocument, known: Known, refusal: KubernetesError): SaveAnswer {
    const wasThere = known.resourceVersion !== "";
    this.#known.delete(keyOf(document));
    if (wasThere) return { kind: "conflict", stored: null };
    return {
      kind: "failed",
      reason: `Delivery ${keyOf(document)} cannot be created: ${refusal.message}. Install Signalman's CRDs.`,
    };
  }

  async #settleUnknown(
    document: DeliveryDocument,
    { nonce, refusal }: { nonce: string; refusal: KubernetesError },
    signal: AbortSignal,
  ): Promise<SaveAnswer> {
    const stored = await this.#read(document, signal);
    if (typeof stored === "string" || stored instanceof KubernetesError) return failed(refusal);
    const known = this.#knownOf(document);
    if (nonceOf(stored) === nonce) {
      this.#learn(stored);
      return { kind: "saved" };
    }
    const isUnchanged = stored.metadata.resourceVersion === known.resourceVersion;
    if (isUnchanged || this.#isOurs(stored)) return failed(refusal);
    return { kind: "conflict", stored: this.#learn(stored) };
  }

  /** Reads the stored object; "gone" forgets what we knew of it. */
  async #read(identity: Identity, signal: AbortSignal): Promise<KubernetesObject | "gone" | KubernetesError> {
    try {
      return await this.#options.client.get(resourcePath(resources.deliveries, identity), { signal });
    } catch (error) {
      const refusal = asKubernetesError(error);
      if (refusal.status !== 404) return refusal;
      this.#knownOf(identity).resourceVersion = "";
      return "gone";
    }
  }

  /** True if a write of ours took effect after we had given up on it. */
  #isOurs(stored: KubernetesObject): boolean {
    const { open } = this.#knownOf({ namespace: stored.metadata.namespace ?? "", name: stored.metadata.name });
    return open.has(nonceOf(stored));
  }

  #learn(object: KubernetesObject): DeliveryDocument {
    this.#options.installation.learnFrom(object);
    const document = fromDeliveryObject(object);
    this.#known.set(keyOf(document), { resourceVersion: object.metadata.resourceVersion, open: new Set() });
    return document;
  }

  #knownOf(identity: Identity): Known {
    const key = keyOf(identity);
    const known = this.#known.get(key) ?? { resourceVersion: "", open: new Set<string>() };
    this.#known.set(key, known);
    return known;
  }

  #leaveOpen({ open }: Known, nonce: string): void {
    open.add(nonce);
    const [oldest] = open;
    if (open.size > openWritesMax && oldest !== undefined) open.delete(oldest);
  }
}

function keyOf({ namespace, name }: Identity): string {
  return `${namespace}/${name}`;
}

function failed({ code, message }: KubernetesError): SaveAnswer {
  return { kind: "failed", reason: `${code}: ${message}` };
}
