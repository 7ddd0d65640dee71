import { formatNameList } from "../core/message/sentences/names.ts";
import { hasHistoryEnded } from "../core/history/queries/apps.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import { type LeaseInfo, readLease } from "../kubernetes/read-live-status.ts";
import { hasMissedCheckins } from "../core/fleet/checkins.ts";
import { chooseCheckinInterval } from "../core/fleet/fleet-config.ts";

/** Four times as long as a standby needs to take over. */
export const leaseStaleMs = 60_000;

/** A shard of `run` that has not renewed its Lease. */
export interface StoppedWriter {
  readonly lease: string;
  /** null if the Lease is gone. */
  readonly lastSeenMs: number | null;
  /** The first few of its GitRepos, as text; "" if it writes all that are shown. */
  readonly gitRepos: string;
}

/** The board sends this to the browser as it is. */
export interface WriterStatus {
  /** The shards that have stopped. */
  readonly silent: readonly StoppedWriter[];
  /** A warning that a Lease cannot be read, with the remedy; "" if all were read. */
  readonly doubt: string;
  /** The check-in interval that they expect; absent if it is not known. */
  readonly checkinIntervalMs?: number | undefined;
}

/**
 * Checks the Leases to see whether the histories are still being written. A history that has ended needs no writer. Never
 * rejects.
 */
export async function checkHistoryWriters(
  histories: readonly RolloutHistory[],
  { client, now, signal }: { readonly client: KubernetesClient; readonly now: number; readonly signal: AbortSignal },
): Promise<WriterStatus> {
  const byLease = Map.groupBy(
    histories.filter((it) => !hasHistoryEnded(it)),
    (it) => it.lease ?? "",
  );
  let warning = "";
  let checkinIntervalMs: number | undefined;
  const checks = [...byLease].map(async ([lease, leaseHistories]): Promise<StoppedWriter[]> => {
    try {
      const { renewedMs: lastSeenMs, ...facts }: LeaseInfo =
        lease === "" ? { renewedMs: now } : await readLease(client, lease, signal);
      checkinIntervalMs ??= facts.checkinIntervalMs;
      if (lastSeenMs !== null && now - lastSeenMs < leaseStaleMs) return [];
      const names = [...new Set(leaseHistories.map((it) => it.gitRepo))].sort();
      return [{ lease, lastSeenMs, gitRepos: byLease.size === 1 ? "" : formatNameList(names, names.length) }];
    } catch (error) {
      const isForbidden = error instanceof KubernetesError && error.status === 403;
      const cause = isForbidden
        ? "cannot be read (forbidden). Ask the cluster admin for the role signalman-lease-reader"
        : "cannot be read";
      warning = `cannot check whether Signalman is running: its Lease ${lease} ${cause}.`;
      return [];
    }
  });
  const stopped = (await Promise.all(checks)).flat().sort((one, other) => (one.lease < other.lease ? -1 : 1));
  return { silent: stopped, doubt: warning, checkinIntervalMs };
}

/**
 * The value of `LiveStatus.offlineClusters`. `checkins` has the last check-in of each cluster. Fleet's interval can only clear a
 * cluster, so it is not read while all are on time.
 */
export async function filterMissedCheckins(
  checkins: ReadonlyMap<string, number>,
  { ownMs, readFleetMs }: { readonly ownMs: number; readonly readFleetMs: () => Promise<number | null> },
  now: number,
): Promise<ReadonlyMap<string, number>> {
  const filter = (checkinIntervalMs: number) =>
    new Map([...checkins].filter(([, lastSeenMs]) => hasMissedCheckins({ lastSeenMs, checkinIntervalMs }, now)));
  const missed = filter(ownMs);
  return missed.size === 0 ? missed : filter(chooseCheckinInterval({ ownMs, fleetMs: await readFleetMs() }));
}
