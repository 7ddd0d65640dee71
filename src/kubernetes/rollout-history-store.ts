import { endedHistoryRetentionMs } from "../core/history/trim-history.ts";
import { type HistoryIdentity, type StoredHistory, toHistoryName } from "../core/history/stored-history.ts";
import type { HistoryStore } from "../ports/ports.ts";
import type { KubernetesClient } from "./client.ts";
import { hasStatus, nullIfNotFound } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { listPages } from "./list-each.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import {
  errorsReadAnnotation,
  fromHistoryObject,
  historyEndAnnotation,
  historyGrantAnnotation,
  historyLeaseAnnotation,
  historyShardLabel,
  toHistoryObject,
} from "./rollout-history-object.ts";

/** Only another writer causes a conflict, and that is rare. After this many attempts, the stream's own retry takes over. */
const triesMax = 3;
/** Pages can be large, because they contain only metadata. */
const pageItemsMax = 500;

type Change = (stored: StoredHistory | null) => StoredHistory | null;

interface Address {
  readonly namespace: string;
  readonly name: string;
}

interface SweepOptions {
  /** True if a stream writes the history at this address, or still has to write its final message. */
  readonly hasWriter: (address: Address) => boolean;
  /** True if the history must be kept although it has ended, because it holds the earlier rollouts of active histories. */
  readonly isContinued?: (address: Address) => boolean;
  /** `Rule.isGranted` of that stream; undefined if no rule is known. */
  readonly isGranted?: (address: Address) => boolean | undefined;
  readonly now: number;
}

/** Has no cache: each write follows a read, and is conditional on the resourceVersion. So no write can undo another. */
export class KubernetesHistoryStore implements HistoryStore {
  readonly #client: KubernetesClient;
  readonly #shard: string;
  readonly #lease: string | undefined;

  /** `lease`: NAMESPACE/NAME of this process's Lease. */
  constructor({ client, shard, lease }: { client: KubernetesClient; shard: string; lease?: string }) {
    this.#lease = lease;
    this.#client = client;
    this.#shard = shard;
  }

  update(location: HistoryIdentity, change: Change, signal: AbortSignal): Promise<void> {
    return this.#update({ namespace: location.namespace, name: toHistoryName(location) }, change, signal);
  }

  /**
   * Maintains this shard's histories in ways that no message triggers:
   * - Marks those that are no longer updated, and unmarks those that are updated again.
   * - Records a grant that was added or removed.
   * - Deletes those that ended long ago.
   * - Rewrites those that name another Lease, and those of an earlier version, whose errors may quote a Secret.
   * Processes all histories, and then throws the first error.
   */
  async sweep({ hasWriter, isContinued, isGranted, now }: SweepOptions, signal: AbortSignal): Promise<void> {
    const errors: unknown[] = [];
    for (const { metadata } of await this.#listMetadata(signal)) {
      const { namespace = "", name, resourceVersion, annotations } = metadata;
      const address = { namespace, name };
      const endedMs = Date.parse(annotations?.[historyEndAnnotation] ?? "");
      const hasEnded = !Number.isNaN(endedMs);
      // `unkeptMs` is the time since which no stream has updated the history, although its GitRepo was not deleted.
      const updateUnkeptTime: Change = (stored) => {
        if (stored === null) return null;
        const isUnkept = !hasWriter(address) && stored.history.deletedMs === undefined;
        const unkeptMs = isUnkept ? (stored.unkeptMs ?? now) : undefined;
        return stored.unkeptMs === unkeptMs ? null : { ...stored, unkeptMs };
      };
      const hasGrant = isGranted?.(address);
      const showsGrant = annotations?.[historyGrantAnnotation] === "true";
      const markGrant: Change = (stored) =>
        stored && { ...stored, history: { ...stored.history, isGranted: hasGrant || undefined } };
      try {
        if (hasGrant !== undefined && hasGrant !== showsGrant) await this.#update(address, markGrant, signal);
        const isEndOutdated = hasWriter(address) ? hasEnded : !hasEnded;
        if (isEndOutdated) await this.#update(address, updateUnkeptTime, signal);
        else if (now - endedMs >= endedHistoryRetentionMs && isContinued?.(address) !== true)
          await this.#client.delete(toResourcePath(resources.rolloutHistories, address), {
            signal,
            preconditions: { resourceVersion },
          });
        else if (annotations?.[errorsReadAnnotation] === undefined || annotations[historyLeaseAnnotation] !== this.#lease)
          await this.#update(address, (stored) => stored, signal);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  async #listMetadata(signal: AbortSignal): Promise<readonly KubernetesObject[]> {
    const objects: KubernetesObject[] = [];
    const onItem = (object: unknown) => objects.push({ metadata: (object as KubernetesObject).metadata });
    const query = { limit: pageItemsMax, labelSelector: `${historyShardLabel}=${this.#shard}` };
    await listPages(this.#client, toResourcePath(resources.rolloutHistories), { signal, query, isMetadataOnly: true, onItem });
    return objects;
  }

  async #update(address: Address, change: Change, signal: AbortSignal): Promise<void> {
    for (let tries = 1; ; tries += 1) {
      const existing = await this.#client
        .get(toResourcePath(resources.rolloutHistories, address), { signal })
        .catch(nullIfNotFound);
      const before = existing && fromHistoryObject(existing);
      // A history that has moved from another shard must name this shard's Lease, even if nothing else has changed.
      const hasOurLease = existing?.metadata.annotations?.[historyLeaseAnnotation] === this.#lease;
      const stored = change(before) ?? (hasOurLease ? null : before);
      try {
        if (stored !== null) await this.#write(stored, existing, signal);
        return;
      } catch (error) {
        const isConflict = hasStatus(error, 409) || (existing !== null && hasStatus(error, 404));
        if (!isConflict || tries >= triesMax) throw error;
      }
    }
  }

  /** Keeps the labels and annotations that others, such as a backup tool, have put on the object. */
  async #write(stored: StoredHistory, existing: KubernetesObject | null, signal: AbortSignal): Promise<void> {
    const object = toHistoryObject({ ...stored, history: { ...stored.history, lease: this.#lease } }, this.#shard);
    const { namespace, name, labels, annotations } = object.metadata;
    const options = { signal, isMetadataOnly: true };
    if (existing === null) {
      await this.#client.create(toResourcePath(resources.rolloutHistories, { namespace }), object, options);
      return;
    }
    const { [historyEndAnnotation]: _end, [historyGrantAnnotation]: _grant, ...others } = existing.metadata.annotations ?? {};
    const metadata = {
      ...existing.metadata,
      labels: { ...existing.metadata.labels, ...labels },
      annotations: { ...others, ...annotations },
    };
    await this.#client.replace(toResourcePath(resources.rolloutHistories, { namespace, name }), { ...object, metadata }, options);
  }
}
