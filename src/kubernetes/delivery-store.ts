import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { DeliveryStore, SaveResult } from "../ports/ports.ts";
import type { KubernetesClient } from "./client.ts";
import {
  getShardSelector,
  fromDeliveryObject,
  getInstallationId,
  getWriteNonce,
  getOtherShardsSelector,
  toDeliveryObject,
} from "./delivery-object.ts";
import type { Installation } from "./installation.ts";
import { KubernetesError, asKubernetesError } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { listEach } from "./list-each.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

export interface KubernetesDeliveryStoreOptions {
  readonly client: KubernetesClient;
  readonly shard: string;
  readonly installation: Installation;
  /** Returns a unique value each time, like `crypto.randomUUID`. */
  readonly nonce: () => string;
}

interface Identity {
  readonly namespace: string;
  readonly name: string;
}

/** The cached state of one stored Delivery. */
interface CachedDelivery {
  /** "" if the Delivery did not exist when it was last read or written. */
  resourceVersion: string;
  /** Nonces of our writes with an unknown outcome. They may still take effect, and must not count as conflicts then. */
  readonly pendingNonces: Set<string>;
}

/** Several writes are pending only while the API server is down. Above this limit, the oldest nonces are dropped. */
const pendingWritesMax = 10;

/**
 * Stores Deliveries as objects of `deliveries.signalman.dev`. Each write names the version that it replaces, so no update is
 * lost. It also carries a nonce, so it can be recognised in the stored object if the response is lost. core/delivery issues one
 * write at a time for each Delivery.
 */
export class KubernetesDeliveryStore implements DeliveryStore {
  readonly #options: KubernetesDeliveryStoreOptions;
  readonly #cache = new Map<string, CachedDelivery>();

  constructor(options: KubernetesDeliveryStoreOptions) {
    this.#options = options;
  }

  /** All Deliveries of the shard. Throws KubernetesError. */
  async load(signal: AbortSignal): Promise<readonly DeliveryDocument[]> {
    const { shard, installation } = this.#options;
    const objects = await this.#list(getShardSelector(shard), signal);
    this.#cache.clear();
    const documents = objects.map((object) => this.#record(object));
    // A new shard belongs to the installation of the others.
    if (objects.length === 0) {
      for (const other of await this.#list(getOtherShardsSelector(shard), signal)) installation.restoreFrom(other);
    }
    await this.#relabel(objects, signal);
    return documents;
  }

  /**
   * Labels Deliveries that do not have the installation's id, because a backup may be taken before their next message. A failure
   * does not block reporting: every save writes the id too.
   */
  async #relabel(objects: readonly KubernetesObject[], signal: AbortSignal): Promise<void> {
    for (const object of objects.filter((it) => getInstallationId(it) !== this.#options.installation.id)) {
      const document = fromDeliveryObject(object);
      const cached = this.#getCached(document);
      const nonce = this.#options.nonce();
      try {
        this.#record(await this.#write(document, { nonce, resourceVersion: cached.resourceVersion }, signal));
      } catch {
        this.#addPendingNonce(cached, nonce);
        return;
      }
    }
  }

  /** Throws KubernetesError. */
  async loadOthers(signal: AbortSignal): Promise<readonly DeliveryDocument[]> {
    return (await this.#list(getOtherShardsSelector(this.#options.shard), signal)).map(fromDeliveryObject);
  }

  async #list(labelSelector: string, signal: AbortSignal): Promise<readonly KubernetesObject[]> {
    const objects: KubernetesObject[] = [];
    const onItem = (object: unknown) => objects.push(object as KubernetesObject);
    await listEach(this.#options.client, { resource: resources.deliveries, labelSelector, onItem }, signal);
    return objects;
  }

  async save(document: DeliveryDocument, signal: AbortSignal): Promise<SaveResult> {
    const cached = this.#getCached(document);
    const nonce = this.#options.nonce();
    try {
      this.#record(await this.#write(document, { nonce, resourceVersion: cached.resourceVersion }, signal));
      return { kind: "saved" };
    } catch (error) {
      const apiError = asKubernetesError(error);
      // Nothing can be stored in a deleted namespace, so do not wait. The last messages about its GitRepos are sent from memory.
      if (apiError.isNamespaceGone) return { kind: "saved" };
      if (apiError.status === 409) return this.#handleConflict(document, apiError, signal);
      if (apiError.status === 404) return this.#handleNotFound(document, cached, apiError);
      if (!apiError.isOutcomeUnknown) return toFailedResult(apiError);
      this.#addPendingNonce(cached, nonce);
      return this.#handleUnknownOutcome(document, { nonce, apiError }, signal);
    }
  }

  async remove(identity: Identity, signal: AbortSignal): Promise<SaveResult> {
    const { resourceVersion } = this.#getCached(identity);
    try {
      const preconditions = resourceVersion === "" ? {} : { preconditions: { resourceVersion } };
      await this.#options.client.delete(toResourcePath(resources.deliveries, identity), { signal, ...preconditions });
      this.#cache.delete(getKey(identity));
      return { kind: "saved" };
    } catch (error) {
      const apiError = asKubernetesError(error);
      if (apiError.status !== 404 && apiError.status !== 409 && !apiError.isOutcomeUnknown) return toFailedResult(apiError);
      const stored = await this.#read(identity, signal);
      if (stored === "gone") return { kind: "saved" };
      if (stored instanceof KubernetesError) return toFailedResult(stored);
      if (apiError.status !== 409) return toFailedResult(apiError);
      const isOurs = this.#isOurs(stored);
      const found = this.#record(stored);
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
    const options = { signal, isMetadataOnly: true };
    if (write.resourceVersion === "") return client.create(toResourcePath(resources.deliveries, { namespace }), object, options);
    return client.replace(toResourcePath(resources.deliveries, { namespace, name }), object, options);
  }

  /**
   * Handles a 409. If the conflicting write was our own, with a lost response, saves again on top of it. This happens at most
   * once, because `#record` clears the pending nonces.
   */
  async #handleConflict(document: DeliveryDocument, apiError: KubernetesError, signal: AbortSignal): Promise<SaveResult> {
    const stored = await this.#read(document, signal);
    if (stored === "gone") return { kind: "conflict", stored: null };
    if (stored instanceof KubernetesError) return toFailedResult(apiError);
    const isOurs = this.#isOurs(stored);
    const found = this.#record(stored);
    return isOurs ? this.save(document, signal) : { kind: "conflict", stored: found };
  }

  /** Handles a 404. For a replace, the Delivery was deleted. For a create, the CRD is missing. */
  #handleNotFound(document: DeliveryDocument, cached: CachedDelivery, apiError: KubernetesError): SaveResult {
    const didExist = cached.resourceVersion !== "";
    this.#cache.delete(getKey(document));
    if (didExist) return { kind: "conflict", stored: null };
    return {
      kind: "failed",
      reason: `Delivery ${getKey(document)} cannot be created: ${apiError.message}. Install Signalman's CRDs.`,
    };
  }

  async #handleUnknownOutcome(
    document: DeliveryDocument,
    { nonce, apiError }: { nonce: string; apiError: KubernetesError },
    signal: AbortSignal,
  ): Promise<SaveResult> {
    const stored = await this.#read(document, signal);
    if (typeof stored === "string" || stored instanceof KubernetesError) return toFailedResult(apiError);
    const cached = this.#getCached(document);
    if (getWriteNonce(stored) === nonce) {
      this.#record(stored);
      return { kind: "saved" };
    }
    const isUnchanged = stored.metadata.resourceVersion === cached.resourceVersion;
    if (isUnchanged || this.#isOurs(stored)) return toFailedResult(apiError);
    return { kind: "conflict", stored: this.#record(stored) };
  }

  /** Reads the stored object. If it is "gone", the cached resourceVersion is cleared. */
  async #read(identity: Identity, signal: AbortSignal): Promise<KubernetesObject | "gone" | KubernetesError> {
    try {
      return await this.#options.client.get(toResourcePath(resources.deliveries, identity), { signal });
    } catch (error) {
      const apiError = asKubernetesError(error);
      if (apiError.status !== 404) return apiError;
      this.#getCached(identity).resourceVersion = "";
      return "gone";
    }
  }

  /** True if a write of ours took effect after we had given up on it. */
  #isOurs(stored: KubernetesObject): boolean {
    const { pendingNonces } = this.#getCached({ namespace: stored.metadata.namespace ?? "", name: stored.metadata.name });
    return pendingNonces.has(getWriteNonce(stored));
  }

  #record(object: KubernetesObject): DeliveryDocument {
    this.#options.installation.restoreFrom(object);
    const document = fromDeliveryObject(object);
    this.#cache.set(getKey(document), { resourceVersion: object.metadata.resourceVersion, pendingNonces: new Set() });
    return document;
  }

  #getCached(identity: Identity): CachedDelivery {
    const key = getKey(identity);
    const cached = this.#cache.get(key) ?? { resourceVersion: "", pendingNonces: new Set<string>() };
    this.#cache.set(key, cached);
    return cached;
  }

  #addPendingNonce({ pendingNonces }: CachedDelivery, nonce: string): void {
    pendingNonces.add(nonce);
    const [oldest] = pendingNonces;
    if (pendingNonces.size > pendingWritesMax && oldest !== undefined) pendingNonces.delete(oldest);
  }
}

function getKey({ namespace, name }: Identity): string {
  return `${namespace}/${name}`;
}

function toFailedResult({ code, message }: KubernetesError): SaveResult {
  return { kind: "failed", reason: `${code}: ${message}` };
}
