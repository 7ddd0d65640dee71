import { listNames } from "../core/message/sentences/names.ts";
import { hasEnded } from "../core/history/questions/apps.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import { type LeaseFacts, readLease } from "../kubernetes/read-present.ts";
import { isSilent } from "../core/fleet/checkins.ts";
import { limits } from "../core/limits.ts";

/** Four times as long as a standby needs to take over. */
export const unseenMs = 60_000;

/** A shard of `run` that has not renewed its Lease. */
export interface SilentWriter {
  readonly lease: string;
  /** null if the Lease is gone. */
  readonly lastSeenMs: number | null;
  /** The first few of its GitRepos, in words; "" if it writes all that are shown. */
  readonly gitRepos: string;
}

export interface Writers {
  readonly silent: readonly SilentWriter[];
  /** Why it is not known whether they run, with the remedy; "" if it is. */
  readonly doubt: string;
  /** Their `--agent-checkin-interval`; absent if it is not known. */
  readonly checkinIntervalMs?: number | undefined;
}

/** Finds out from their Leases whether the histories are still written. A history that has ended needs no writer. Never rejects. */
export async function writersOf(
  histories: readonly RolloutHistory[],
  { client, now, signal }: { readonly client: KubernetesClient; readonly now: number; readonly signal: AbortSignal },
): Promise<Writers> {
  const byLease = Map.groupBy(
    histories.filter((it) => !hasEnded(it)),
    (it) => it.lease ?? "",
  );
  let doubt = "";
  let checkinIntervalMs: number | undefined;
  const looks = [...byLease].map(async ([lease, written]): Promise<SilentWriter[]> => {
    try {
      const { renewedMs: lastSeenMs, ...facts }: LeaseFacts =
        lease === "" ? { renewedMs: now } : await readLease(client, lease, signal);
      checkinIntervalMs ??= facts.checkinIntervalMs;
      if (lastSeenMs !== null && now - lastSeenMs < unseenMs) return [];
      const names = [...new Set(written.map((it) => it.gitRepo))].sort();
      return [{ lease, lastSeenMs, gitRepos: byLease.size === 1 ? "" : listNames(names, names.length) }];
    } catch (error) {
      const isForbidden = error instanceof KubernetesError && error.status === 403;
      const cause = isForbidden
        ? "cannot be read (forbidden). Ask the cluster admin for the role signalman-lease-reader"
        : "cannot be read";
      doubt = `cannot check whether Signalman is running: its Lease ${lease} ${cause}.`;
      return [];
    }
  });
  const silent = (await Promise.all(looks)).flat().sort((one, other) => (one.lease < other.lease ? -1 : 1));
  return { silent, doubt, checkinIntervalMs };
}

/** The value of `Present.silentClusters`. `checkins` has the last check-in of each cluster. */
export function silentAmong(
  checkins: ReadonlyMap<string, number>,
  { checkinIntervalMs = limits.checkinIntervalDefaultMs }: Pick<Writers, "checkinIntervalMs">,
  now: number,
): ReadonlyMap<string, number> {
  return new Map([...checkins].filter(([, lastSeenMs]) => isSilent({ lastSeenMs, checkinIntervalMs }, now)));
}
