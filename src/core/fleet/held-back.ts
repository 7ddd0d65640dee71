import { type RawObject, toArray, toName, toNumber, toObject } from "./raw-value.ts";

/**
 * The clusters that a Bundle's rollout has not reached. Their BundleDeployments have the new commit's label and the old ids, so
 * after a change of options alone only the Bundle shows that they wait (fleet-facts §1.2, W4).
 */
export interface HeldBackClusters {
  /** The partition at which Fleet stopped; "" if the clusters are in no partition. Untrusted. */
  readonly partition: string;
  /** `namespace/name` of the clusters that are known to wait. */
  readonly clusters: readonly string[];
  /** The unreached clusters that are known to have applied the desired id. A different staged id on them is outdated. */
  readonly current: readonly string[];
  /** The unreached clusters that are known to have no BundleDeployment yet. */
  readonly missing: readonly string[];
  /** False if more clusters may wait: Fleet names at most ten of a partition, and before 0.16 it counts them as ready. */
  readonly isComplete: boolean;
}

/** Reads from a Bundle which clusters are held back; null if Fleet has staged the desired id on every cluster. */
export function readHeldBackClusters({ spec, status }: { spec: RawObject; status: RawObject }): HeldBackClusters | null {
  const partitions = toArray(status["partitions"]).map(toObject);
  const stopIndex = findStopIndex(status, partitions);
  const unreached = [...partitions.slice(stopIndex + 1).map(readWaitingClusters), findUnpartitioned(status, partitions)].filter(
    (it) => it.total > 0,
  );
  if (unreached.length === 0) return null;
  const clusters = unreached.flatMap((it) => it.names);
  // No object shows Fleet's version. This field has a default from 0.16 on, the first version that counts by the desired id.
  const countsByDesiredId = spec["targetCustomizationMode"] !== undefined;
  const isComplete = countsByDesiredId && unreached.every((it) => it.names.length >= it.count);
  const current = countsByDesiredId ? unreached.flatMap((it) => it.current) : [];
  const missing = unreached.flatMap((it) => it.missing);
  if (isComplete && clusters.length + current.length + missing.length === 0) return null;
  const stopped = partitions[stopIndex];
  return {
    partition: stopped === undefined ? "" : toName(stopped["name"]) || String(stopIndex + 1),
    clusters,
    current,
    missing,
    isComplete,
  };
}

/** The index of the last partition that Fleet is known to have staged; Infinity if it did not stop. */
function findStopIndex(status: RawObject, partitions: readonly RawObject[]): number {
  const allowed = toNumber(status["maxUnavailablePartitions"]);
  if (toNumber(status["unavailablePartitions"]) <= allowed) return Infinity;
  const unavailable = partitions.flatMap((it, index) => (isUnavailable(it) ? [index] : []));
  // If too few partitions look unavailable, their counts are outdated. Fleet staged at least `allowed + 1` before it stopped.
  return unavailable[allowed] ?? allowed;
}

function isUnavailable(partition: RawObject): boolean {
  const summary = toObject(partition["summary"]);
  const available = toNumber(summary["ready"]) + toNumber(summary["modified"]);
  return toNumber(partition["count"]) - available > toNumber(partition["maxUnavailable"]);
}

/** Of `total` clusters, `count` have not applied their desired id. */
interface WaitingClusters {
  readonly total: number;
  readonly count: number;
  readonly names: readonly string[];
  /** `current` and `missing` mean the same as in `HeldBackClusters`. */
  readonly current: readonly string[];
  readonly missing: readonly string[];
}

function readWaitingClusters(counted: RawObject): WaitingClusters {
  const summary = toObject(counted["summary"]);
  const listed = toArray(summary["nonReadyResources"]).map(toObject);
  const listNames = (...states: unknown[]) =>
    listed.filter((it) => states.includes(it["bundleState"])).map((it) => toName(it["name"]));
  return {
    total: toNumber(counted["count"] ?? summary["desiredReady"]),
    // Before Fleet 0.16.2, a cluster that waits for a dependency counted as ErrApplied.
    count: toNumber(summary["waitApplied"]) + toNumber(summary["errApplied"]) + toNumber(summary["waitingForDependency"]),
    names: listNames("WaitApplied", "ErrApplied", "WaitingForDependency"),
    current: listNames("OutOfSync", "NotReady"),
    missing: listNames("Pending"),
  };
}

/** The clusters that match no named partition. Fleet never stages anything for them. */
function findUnpartitioned(status: RawObject, partitions: readonly RawObject[]): WaitingClusters {
  return partitions.map(readWaitingClusters).reduce(
    (rest, { total, count, names, current, missing }) => ({
      total: rest.total - total,
      count: rest.count - count,
      names: rest.names.filter((it) => !names.includes(it)),
      current: rest.current.filter((it) => !current.includes(it)),
      missing: rest.missing.filter((it) => !missing.includes(it)),
    }),
    readWaitingClusters(status),
  );
}
