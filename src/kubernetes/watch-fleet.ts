import { filterByShard } from "../core/fleet/filter-by-shard.ts";
import { toRecordKind } from "../core/fleet/helm-op.ts";
import type { FleetChange, FleetObjectKind, FleetRecord, RecordChange } from "../core/fleet/record.ts";
import { projectObject } from "../core/fleet/project.ts";
import type { NotificationIdentity } from "../core/notification/rule.ts";
import type { NotificationChange } from "../core/active-rules/change-notifications.ts";
import { readSavedSpec } from "../core/notification/resolving/spec-in-effect.ts";
import type { Clock } from "../clock/clock.ts";
import type { KubernetesClient } from "./client.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { Reflector } from "./reflector.ts";
import type { ReflectorProblem } from "./reflector-problems.ts";
import type { ReflectorStats } from "./reflector-stats.ts";
import { type KubernetesResource, toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { BundleContentCache } from "./versions/bundle-versions.ts";
import { type WatchedIntervalOptions, trackWatchedInterval } from "./watched-interval.ts";

export interface WatchFleetOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /**
   * The id of the Fleet shard to watch. "" selects objects without a shard (fleet-facts §4), and null selects all objects. Every
   * shard sees all GitRepos, Clusters, ClusterGroups and Notifications.
   */
  readonly shard: string | null;
  /** Kinds that cannot be read here (missing-kinds.ts). They are not watched. */
  readonly unreadableKinds?: ReadonlyMap<FleetObjectKind, unknown>;
  readonly onFleetChange: (change: FleetChange) => void;
  readonly onNotificationChange: (change: NotificationChange) => void;
  /** Called when a problem keeps one of the caches from being up to date: once, until `onRecovered`. */
  readonly onProblem: (problem: ReflectorProblem) => void;
  readonly onRecovered: (path: string) => void;
}

export interface FleetWatch {
  /** True once all initial objects are reported; false if `stop` came first. Never rejects. */
  readonly synced: Promise<boolean>;
  /** By plural, for metrics. */
  readonly reflectors: readonly { readonly plural: string; readonly stats: ReflectorStats; readonly size: () => number }[];
  /** Reports the time interval for which the clusters' health and check-ins are known. Call it after `synced`. */
  trackWatchedInterval(options: Omit<WatchedIntervalOptions, "clock">): void;
  /** Stops reporting immediately. Resolves when no request is in flight. */
  stop(): Promise<void>;
}

const shardLabel = "fleet.cattle.io/shard-ref";

interface WatchedKind {
  readonly resource: KubernetesResource;
  readonly isSharded: boolean;
  /** True if Signalman can work without this kind. */
  readonly isOptional?: true;
}

/**
 * The watched Fleet kinds, Clusters first. `isSharded`: the shard label selects the objects to watch. All shards watch all
 * GitRepos and HelmOps, but only one shard reports on each (`filterByShard`).
 */
export const fleetKinds: Readonly<Record<FleetObjectKind, WatchedKind>> = {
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

/** `excluded` is the result of `findMissingKinds`. */
export function listFleetKinds(excluded: ReadonlyMap<FleetObjectKind, unknown> = new Map()): readonly NamedKind[] {
  const all = Object.entries(fleetKinds) as [FleetObjectKind, WatchedKind][];
  return all.filter(([kind]) => !excluded.has(kind)).map(([kind, watched]) => ({ kind, ...watched }));
}

type NamedKind = WatchedKind & { readonly kind: FleetObjectKind };
type StartedKind = NamedKind & { readonly after: Promise<unknown> | undefined };

/** Starts a reflector for each kind. Clusters and Bundles are listed first, because they show whose errors may quote a Secret. */
export function startReflectors<Record>(
  kinds: readonly NamedKind[],
  start: (kind: StartedKind) => Reflector<Record>,
): readonly { readonly plural: string; readonly reflector: Reflector<Record> }[] {
  let after: Promise<unknown> | undefined;
  return kinds.map((it) => {
    const reflector = start({ ...it, after });
    if (it.kind === "Cluster" || it.kind === "Bundle") after = reflector.synced;
    return { plural: it.resource.plural, reflector };
  });
}

/** Watches all objects that Signalman needs and reports their changes. Fleet objects are reduced to records. Starts at once. */
export function watchFleet(options: WatchFleetOptions): FleetWatch {
  const started = [
    ...startReflectors(listFleetKinds(options.unreadableKinds), (it) => reflectFleetKind(it, options)),
    ...Object.entries(notificationKinds).map(([kind, resource]) => ({
      plural: resource.plural,
      reflector: reflectNotifications(kind as NotificationIdentity["kind"], resource, options),
    })),
  ];
  const stopping = new AbortController();
  const healthPlurals = new Set<string>([resources.bundleDeployments.plural, resources.clusters.plural]);
  const healthReflectors = started.filter((it) => healthPlurals.has(it.plural)).map((it) => it.reflector);
  return {
    synced: Promise.all(started.map(({ reflector }) => reflector.synced)).then((all) => all.every(Boolean)),
    reflectors: started.map(({ plural, reflector }) => ({ plural, stats: reflector.stats, size: () => reflector.size })),
    trackWatchedInterval: (intervalOptions) =>
      void trackWatchedInterval(healthReflectors, { ...intervalOptions, clock: options.clock }, stopping.signal),
    async stop() {
      stopping.abort();
      await Promise.all(started.map(({ reflector }) => reflector.stop()));
    },
  };
}

function reflectFleetKind({ kind, resource, isSharded, after }: StartedKind, options: WatchFleetOptions): Reflector<FleetRecord> {
  const { shard, onFleetChange } = options;
  const report = (change: RecordChange) => onFleetChange(shard === null ? change : filterByShard(change, shard));
  const versions = new BundleContentCache();
  return new Reflector<FleetRecord>({
    ...getCommonOptions(resource, options),
    after,
    ...(isSharded && shard !== null ? { labelSelector: shard === "" ? `!${shardLabel}` : `${shardLabel}=${shard}` } : {}),
    project: (object) => projectObject(object, { kind, readContent: versions.get }),
    onChange(change) {
      if (change.kind === "put") return report({ kind: "put", record: change.record });
      versions.delete(change.uid);
      report({ kind: "remove", recordKind: toRecordKind(kind), uid: change.uid });
    },
  });
}

/**
 * Notifications are few and small, so they are passed on whole. The name is kept to identify a removed Notification. The
 * generations are kept to ignore updates that change only the status, unless another shard has saved a valid spec that this
 * process may have missed.
 */
function reflectNotifications(
  kind: NotificationIdentity["kind"],
  resource: KubernetesResource,
  options: WatchFleetOptions,
): Reflector<KubernetesObject> {
  const reported = new Map<string, { notification: NotificationIdentity; generation: number | undefined; saved: number }>();
  return new Reflector<KubernetesObject>({
    ...getCommonOptions(resource, options),
    project: (object) => ({ ...(object as KubernetesObject), kind }),
    onChange: (change) => {
      const before = reported.get(change.uid);
      if (change.kind === "remove") {
        reported.delete(change.uid);
        if (before !== undefined) options.onNotificationChange({ kind: "remove", notification: before.notification });
        return;
      }
      const { namespace = "", name, generation } = change.record.metadata;
      const saved = readSavedSpec(change.record)?.generation ?? 0;
      const isSameSpec = generation !== undefined && before?.generation === generation;
      if (isSameSpec && (saved === before.saved || saved === generation)) return;
      options.onNotificationChange({ kind: "put", object: change.record });
      reported.set(change.uid, { notification: { kind, namespace, name }, generation, saved });
    },
  });
}

function getCommonOptions(resource: KubernetesResource, { client, clock, random, onProblem, onRecovered }: WatchFleetOptions) {
  const path = toResourcePath(resource);
  return { client, clock, random, path, onProblem, onRecovered: () => onRecovered(path) };
}
