import type { KubernetesObject } from "./kubernetes-object.ts";

/**
 * Two pauses between reads of the Lease plus one read that timed out. After a longer gap a replica may have missed a holder.
 */
const readGapMaxMs = 10_000;

/**
 * The holder's check-in interval, so that `status` and `explain` count the same clusters as offline as its messages do.
 */
export const checkinAnnotation = "signalman.dev/agent-checkin-interval-ms";

/**
 * The same interval if it came from Fleet's ConfigMap, and otherwise 0. The next holder begins with it, because the agents may
 * still use an interval that the ConfigMap no longer shows.
 */
export const fleetCheckinAnnotation = "signalman.dev/fleet-checkin-interval-ms";

/** There is one Lease for each shard, in Signalman's own namespace. */
export function getLeaseName(shard: string): string {
  return shard === "" ? "signalman" : `signalman-shard-${shard}`;
}

/** The fields of a coordination.k8s.io/v1 Lease that the election reads. */
export interface LeaseObject extends KubernetesObject {
  readonly apiVersion?: "coordination.k8s.io/v1";
  readonly spec?: LeaseSpec;
}

interface LeaseSpec {
  readonly holderIdentity?: string;
  readonly leaseDurationSeconds?: number;
  /** RFC 3339 with microseconds, by the holder's clock, like `renewTime`. Neither is ever compared with our clock. */
  readonly acquireTime?: string;
  readonly renewTime?: string;
  readonly leaseTransitions?: number;
}

/** The Lease as last read, and the time of its last observed change by our own clock. */
export interface ObservedLease {
  readonly resourceVersion: string;
  readonly holder: string;
  readonly durationMs: number;
  readonly sinceMs: number;
  /** When we last read the Lease. */
  readonly lastReadMs: number;
}

/** The placeholder resourceVersion of a deleted Lease. */
const deletedVersion = "";

/**
 * Updates our view of the Lease. `stored` was requested at `requestedMs` and received at `nowMs`; null means that there is no
 * Lease.
 * A deleted Lease stays with its holder for its full duration, counted from when we found it missing. The holder has not noticed
 * the deletion yet, and may have renewed since our last read. After a gap in our reads the count restarts, because another Lease
 * may have been created and deleted meanwhile.
 */
export function observeLease(
  before: ObservedLease | null,
  stored: LeaseObject | null,
  { requestedMs, nowMs }: { requestedMs: number; nowMs: number },
): ObservedLease | null {
  if (stored === null) {
    if (before === null) return null;
    // A slow response does not count as a gap. Otherwise no replica could acquire the Lease while the API server is slow.
    const isWatched = before.resourceVersion === deletedVersion && requestedMs - before.lastReadMs <= readGapMaxMs;
    return { ...before, resourceVersion: deletedVersion, sinceMs: isWatched ? before.sinceMs : nowMs, lastReadMs: nowMs };
  }
  const { resourceVersion } = stored.metadata;
  if (before?.resourceVersion === resourceVersion) return { ...before, lastReadMs: nowMs };
  const { holderIdentity: holder = "", leaseDurationSeconds = 0 } = stored.spec ?? {};
  return { resourceVersion, holder, durationMs: leaseDurationSeconds * 1_000, sinceMs: nowMs, lastReadMs: nowMs };
}

/** True if the Lease has no holder: it was released, or we saw no renewal for its whole duration. */
export function isLeaseFree(observed: ObservedLease | null, nowMs: number): boolean {
  return observed === null || observed.holder === "" || nowMs - observed.sinceMs >= observed.durationMs;
}

interface LeaseHolder {
  readonly namespace: string;
  readonly name: string;
  readonly identity: string;
  readonly durationMs: number;
  readonly nowMs: number;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
}

/** The desired Lease: acquired or renewed by us. It keeps the resourceVersion of `stored`, so it replaces only that version. */
export function buildLeaseObject(stored: LeaseObject | null, holder: LeaseHolder): unknown {
  const { namespace, name, identity, durationMs, nowMs, annotations } = holder;
  // MicroTime: six digits.
  const renewTime = new Date(nowMs).toISOString().replace("Z", "000Z");
  const before = stored?.spec ?? {};
  const isRenewal = before.holderIdentity === identity;
  const spec: LeaseSpec = {
    ...before,
    holderIdentity: identity,
    leaseDurationSeconds: Math.ceil(durationMs / 1_000),
    acquireTime: isRenewal ? (before.acquireTime ?? renewTime) : renewTime,
    renewTime,
    leaseTransitions: (before.leaseTransitions ?? 0) + (isRenewal || stored === null ? 0 : 1),
  };
  const metadata = {
    ...(stored?.metadata ?? { namespace, name }),
    ...(annotations && { annotations: { ...stored?.metadata.annotations, ...annotations } }),
  };
  return { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata, spec };
}
