import { type RawObject, listOf, nameOf, numberOf, objectOf } from "./raw-value.ts";

/**
 * The clusters that a Bundle's rollout has not reached. Their BundleDeployments have the new commit's label and the old ids, so
 * after a change of options alone only the Bundle shows that they wait (fleet-facts §1.2, W4).
 */
export interface HeldBack {
  /** The partition at which Fleet stopped; "" if the clusters are in no partition. Untrusted. */
  readonly partition: string;
  /** `namespace/name` of the clusters that are known to wait. */
  readonly clusters: readonly string[];
  /** The unreached clusters that are known to have applied what Fleet wants. A different staged id on them is outdated. */
  readonly current: readonly string[];
  /** The unreached clusters that are known to have no BundleDeployment yet. */
  readonly missing: readonly string[];
  /** False if more clusters may wait: Fleet names at most ten of a partition, and before 0.16 it counts them as ready. */
  readonly isComplete: boolean;
}

/** Reads from a Bundle which clusters are held back; null if every cluster has the staged id that Fleet wants there. */
export function heldBackOf({ spec, status }: { spec: RawObject; status: RawObject }): HeldBack | null {
  const partitions = listOf(status["partitions"]).map(objectOf);
  const stop = stopOf(status, partitions);
  const unreached = [...partitions.slice(stop + 1).map(waitingIn), outsideOf(status, partitions)].filter((it) => it.total > 0);
  if (unreached.length === 0) return null;
  const clusters = unreached.flatMap((it) => it.names);
  // No object shows Fleet's version. This field has a default from 0.16 on, the first version that counts by the wanted id.
  const countsByWantedId = spec["targetCustomizationMode"] !== undefined;
  const isComplete = countsByWantedId && unreached.every((it) => it.names.length >= it.count);
  const current = countsByWantedId ? unreached.flatMap((it) => it.current) : [];
  const missing = unreached.flatMap((it) => it.missing);
  if (isComplete && clusters.length + current.length + missing.length === 0) return null;
  const stopped = partitions[stop];
  return {
    partition: stopped === undefined ? "" : nameOf(stopped["name"]) || String(stop + 1),
    clusters,
    current,
    missing,
    isComplete,
  };
}

/** The index of the last partition that Fleet is known to have staged; Infinity if it did not stop. */
function stopOf(status: RawObject, partitions: readonly RawObject[]): number {
  const allowed = numberOf(status["maxUnavailablePartitions"]);
  if (numberOf(status["unavailablePartitions"]) <= allowed) return Infinity;
  const unavailable = partitions.flatMap((it, index) => (isUnavailable(it) ? [index] : []));
  // If too few partitions look unavailable, their counts are outdated. Fleet staged at least `allowed + 1` before it stopped.
  return unavailable[allowed] ?? allowed;
}

function isUnavailable(partition: RawObject): boolean {
  const summary = objectOf(partition["summary"]);
  const available = numberOf(summary["ready"]) + numberOf(summary["modified"]);
  return numberOf(partition["count"]) - available > numberOf(partition["maxUnavailable"]);
}

/** Of `total` clusters, `count` have not applied the id that Fleet wants there. */
interface Waiting {
  readonly total: number;
  readonly count: number;
  readonly names: readonly string[];
  /** `current` and `missing` mean the same as in `HeldBack`. */
  readonly current: readonly string[];
  readonly missing: readonly string[];
}

function waitingIn(counted: RawObject): Waiting {
  const summary = objectOf(counted["summary"]);
  const listed = listOf(summary["nonReadyResources"]).map(objectOf);
  const namesIn = (...states: unknown[]) =>
    listed.filter((it) => states.includes(it["bundleState"])).map((it) => nameOf(it["name"]));
  return {
    total: numberOf(counted["count"] ?? summary["desiredReady"]),
    // Before Fleet 0.16.2, a cluster that waits for a dependency counted as ErrApplied.
    count: numberOf(summary["waitApplied"]) + numberOf(summary["errApplied"]) + numberOf(summary["waitingForDependency"]),
    names: namesIn("WaitApplied", "ErrApplied", "WaitingForDependency"),
    current: namesIn("OutOfSync", "NotReady"),
    missing: namesIn("Pending"),
  };
}

/** The clusters that match no named partition. Fleet never stages anything for them. */
function outsideOf(status: RawObject, partitions: readonly RawObject[]): Waiting {
  return partitions.map(waitingIn).reduce(
    (rest, { total, count, names, current, missing }) => ({
      total: rest.total - total,
      count: rest.count - count,
      names: rest.names.filter((it) => !names.includes(it)),
      current: rest.current.filter((it) => !current.includes(it)),
      missing: rest.missing.filter((it) => !missing.includes(it)),
    }),
    waitingIn(status),
  );
}
