import { restoreStream } from "../core/delivery/storage/stored-stream.ts";
import { toAttemptId } from "../core/delivery/stream/receiver-position.ts";
import type { StreamState } from "../core/delivery/stream/stream.ts";
import type { GitRepoView } from "../core/fleet/git-repo-view.ts";
import { Inventory } from "../core/fleet/inventory.ts";
import { projectObject } from "../core/fleet/project.ts";
import { type RolloutMemory, newMemory } from "../core/verdict/tracking/memory.ts";
import { confirmCommit } from "../core/verdict/tracking/commit-proof.ts";
import { findStoredMemory } from "../core/state/restored-memory.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { fromDeliveryObject } from "../kubernetes/delivery-object.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import type { KubernetesObject } from "../kubernetes/kubernetes-object.ts";
import { listEach } from "../kubernetes/list-each.ts";
import { findMissingKinds } from "../kubernetes/missing-kinds.ts";
import { resources } from "../kubernetes/resources.ts";
import { readSecretAccess } from "../kubernetes/versions/secret-access.ts";
import { fleetKinds, listFleetKinds } from "../kubernetes/watch-fleet.ts";
import { type GitRepoName, MissingGitRepoError } from "./missing-git-repo-error.ts";
import { trackWithTombstones } from "../core/reconcile/deleted-bundles.ts";
import { resumeRedaction } from "../core/reconcile/resume-redaction.ts";
import { getListScope } from "../kubernetes/list-scope.ts";

/** A GitRepo's current state, and the rollout memory that `run` stored, updated with that state. */
export interface LiveGitRepo {
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** False if `run` has stored no memory for the GitRepo, so its past is unknown. */
  readonly hasStoredMemory: boolean;
}

/** A snapshot of all Fleet objects in the cluster, and of the streams that `run` stored. */
export class LiveCluster {
  readonly inventory: Inventory;
  readonly deliveries: readonly KubernetesObject[];
  /** By key. */
  readonly #streams: ReadonlyMap<string, StreamState>;

  constructor(inventory: Inventory, deliveries: readonly KubernetesObject[]) {
    this.inventory = inventory;
    this.deliveries = deliveries;
    const streams = deliveries
      .flatMap((it) => fromDeliveryObject(it).spec.streams.map(restoreStream))
      .filter((it) => it !== null);
    this.#streams = new Map(streams.map((it) => [it.key, it]));
  }

  /** With `only`, reads no more than the verdict on that GitRepo needs. Throws KubernetesError if anything cannot be read. */
  static async load(
    client: KubernetesClient,
    { checkinIntervalMs, signal, only }: { checkinIntervalMs: number; signal: AbortSignal; only?: GitRepoName },
  ): Promise<LiveCluster> {
    const inventory = new Inventory();
    const deliveries: KubernetesObject[] = [];
    const missing = await findMissingKinds(client, signal);
    const read = (kind: keyof typeof fleetKinds) => {
      const { resource } = fleetKinds[kind];
      const onItem = (object: unknown) => {
        const record = projectObject(object, { kind, checkinIntervalMs, readContent: readSecretAccess });
        if (record !== null) inventory.apply({ kind: "put", record });
      };
      return listEach(client, { resource, onItem, ...(only && getListScope(kind, only)) }, signal);
    };
    await read("Cluster");
    const reads = listFleetKinds(missing).flatMap(({ kind }) => (kind === "Cluster" ? [] : [read(kind)]));
    const onDelivery = (object: unknown) => deliveries.push(object as KubernetesObject);
    const stored = listEach(
      client,
      { resource: resources.deliveries, namespace: only?.namespace ?? "", onItem: onDelivery },
      signal,
    ).catch((error: unknown) => {
      // Before Signalman is installed nothing is stored.
      if (!(error instanceof KubernetesError) || error.reason !== "KindMissing") throw error;
    });
    await Promise.all([...reads, stored]);
    return new LiveCluster(inventory, deliveries);
  }

  /** Throws MissingGitRepoError. */
  gitRepo({ namespace, name }: GitRepoName, now: number): LiveGitRepo {
    const gitRepo = this.inventory.gitRepo(namespace, name);
    const view = gitRepo === null ? null : this.inventory.view(gitRepo.uid);
    if (view === null) throw new MissingGitRepoError({ namespace, name }, this.inventory.gitRepos());
    const stored = findStoredMemory(this.streams, view.gitRepo.uid);
    const memory = stored ?? newMemory();
    resumeRedaction(this.inventory, view, memory);
    trackWithTombstones({ inventory: this.inventory, view, memory }, undefined, now);
    // An attempt that `run` saw ready was confirmed, even if the restored memory does not show that.
    const attempt = memory.key === null ? null : toAttemptId(memory.key);
    if (this.streams.some((it) => it.gitRepoUid === view.gitRepo.uid && it.journal.attempt === attempt))
      confirmCommit(memory, now);
    return { view, memory, hasStoredMemory: stored !== null };
  }

  /** The state of a stream that `run` stored; null if there is none. */
  stream(key: string): StreamState | null {
    return this.#streams.get(key) ?? null;
  }

  get streams(): readonly StreamState[] {
    return [...this.#streams.values()];
  }
}
