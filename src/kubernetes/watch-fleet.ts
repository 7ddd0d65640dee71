import { forShard } from "../core/fleet/for-shard.ts";
import { recordKindOf } from "../core/fleet/helm-op.ts";
import type { FleetChange, FleetObjectKind, FleetRecord, RecordChange } from "../core/fleet/record.ts";
import { project } from "../core/fleet/project.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import type { NotificationChange } from "../core/notifications.ts";
import type { Clock } from "../clock/clock.ts";
import type { KubernetesClient } from "./client.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { Reflector, type ReflectorProblem } from "./reflector.ts";
import type { ReflectorStats } from "./reflector-stats.ts";
import { type KubernetesResource, resourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

export interface WatchFleetOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /**
   * The id of Fleet's shard that is followed; "": what has no shard (fleet-facts §4); null: everything. GitRepos, Clusters, ClusterGroups and
   * Notifications are seen by all.
   */
  readonly shard: string | null;
  /** Fleet's `agentCheckinInterval`, which no object tells. */
  readonly checkinIntervalMs?: number;
  /** Kinds that cannot be read here (missing-kinds.ts): they are not followed. */
  readonly without?: ReadonlyMap<FleetObjectKind, unknown>;
  readonly onFleetChange: (change: FleetChange) => void;
  readonly onNotificationChange: (change: NotificationChange) => void;
  /** Called when a problem keeps one of the caches from being up to date: once, until `onRecovered`. */
  readonly onProblem: (problem: ReflectorProblem) => void;
  readonly onRecovered: (path: string) => void;
}

export interface FleetWatch {
  /** True once all that was there at the start is told; false where `stop` came first. Never rejects. */
  readonly synced: Promise<boolean>;
  /** By plural, for metrics. */
  readonly reflectors: readonly { readonly plural: string; readonly stats: ReflectorStats; readonly size: () => number }[];
  /** Nothing is told any more from the moment of the call; resolves when no request is out. */
  stop(): Promise<void>;
}

const shardLabel = "fleet.cattle.io/shard-ref";

interface FollowedKind {
  readonly resource: KubernetesResource;
  readonly isSharded: boolean;
  /** True where all else goes on without it. */
  readonly isOptional?: true;
}

/**
 * The watched Fleet kinds. `isSharded`: the shard label selects the objects to watch. All shards watch all GitRepos and
 * HelmOps, but only one shard reports on each (`forShard`).
 */
export const fleetKinds: Readonly<Record<FleetObjectKind, FollowedKind>> = {
  Cluster: { resource: resources.clusters, isSharded: false },
  ClusterGroup: { resource: resources.clusterGroups, isSharded: false },
  GitRepo: { resource: resources.gitRepos, isSharded: false },
  HelmOp: { resource: resources.helmOps, isSharded: false, isOptional: true },
  Job: { resource: resources.jobs, isSharded: true },
  Bundle: { resource: resources.bundles, isSharded: true },
  BundleDeployment: { resource: resources.bundleDeployments, isSharded: true },
};

const notificationKinds: Readonly<Record<NotificationIdentity["kind"], KubernetesResource>> = {
  Notification: resources.notifications,
  ClusterNotification: resources.clusterNotifications,
};

/** `without`: what `missingKinds` found. */
export function kindsWithout(
  without: ReadonlyMap<FleetObjectKind, unknown> = new Map(),
): readonly (FollowedKind & { readonly kind: FleetObjectKind })[] {
  const all = Object.entries(fleetKinds) as [FleetObjectKind, FollowedKind][];
  return all.filter(([kind]) => !without.has(kind)).map(([kind, followed]) => ({ kind, ...followed }));
}

/** Follows everything that Signalman decides from, and tells it as changes, whole objects of Fleet reduced to records. Starts at once. */
export function watchFleet(options: WatchFleetOptions): FleetWatch {
  const started = [
    ...kindsWithout(options.without).map((it) => ({
      plural: it.resource.plural,
      reflector: reflectFleetKind(it, options),
    })),
    ...Object.entries(notificationKinds).map(([kind, resource]) => ({
      plural: resource.plural,
      reflector: reflectNotifications(kind as NotificationIdentity["kind"], resource, options),
    })),
  ];
  return {
    synced: Promise.all(started.map(({ reflector }) => reflector.synced)).then((all) => all.every(Boolean)),
    reflectors: started.map(({ plural, reflector }) => ({ plural, stats: reflector.stats, size: () => reflector.size })),
    async stop() {
      await Promise.all(started.map(({ reflector }) => reflector.stop()));
    },
  };
}

function reflectFleetKind(
  { kind, resource, isSharded }: FollowedKind & { readonly kind: FleetObjectKind },
  options: WatchFleetOptions,
): Reflector<FleetRecord> {
  const { shard, checkinIntervalMs, onFleetChange } = options;
  const tell = (change: RecordChange) => onFleetChange(shard === null ? change : forShard(change, shard));
  return new Reflector<FleetRecord>({
    ...shared(resource, options),
    ...(isSharded && shard !== null ? { labelSelector: shard === "" ? `!${shardLabel}` : `${shardLabel}=${shard}` } : {}),
    project: (object) => project(object, { kind, checkinIntervalMs }),
    onChange: (change) =>
      tell(
        change.kind === "put"
          ? { kind: "put", record: change.record }
          : { kind: "remove", recordKind: recordKindOf(kind), uid: change.uid },
      ),
  });
}

/**
 * Notifications are few and small: they are handed on whole. What is kept of one is its name, so that a removal can say who is gone, and its
 * generation, so that updates of the status alone are ignored.
 */
function reflectNotifications(
  kind: NotificationIdentity["kind"],
  resource: KubernetesResource,
  options: WatchFleetOptions,
): Reflector<KubernetesObject> {
  const told = new Map<string, { readonly notification: NotificationIdentity; readonly generation: number | undefined }>();
  return new Reflector<KubernetesObject>({
    ...shared(resource, options),
    project: (object) => ({ ...(object as KubernetesObject), kind }),
    onChange: (change) => {
      const before = told.get(change.uid);
      if (change.kind === "remove") {
        told.delete(change.uid);
        if (before !== undefined) options.onNotificationChange({ kind: "remove", notification: before.notification });
        return;
      }
      const { namespace = "", name, generation } = change.record.metadata;
      if (generation !== undefined && before?.generation === generation) return;
      options.onNotificationChange({ kind: "put", object: change.record });
      told.set(change.uid, { notification: { kind, namespace, name }, generation });
    },
  });
}

function shared(resource: KubernetesResource, { client, clock, random, onProblem, onRecovered }: WatchFleetOptions) {
  const path = resourcePath(resource);
  return { client, clock, random, path, onProblem, onRecovered: () => onRecovered(path) };
}
