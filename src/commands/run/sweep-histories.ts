import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { getDestinationTraits } from "../../core/destination/traits.ts";
import { toHistoryName } from "../../core/history/stored-history.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import type { KubernetesHistoryStore } from "../../kubernetes/rollout-history-store.ts";
import type { Log } from "../../telemetry/log.ts";

/** How often the streams are compared with the last sweep. The comparison needs no request. */
const checkEveryMs = 30_000;
const sweepEveryMs = 3_600_000;

interface SweepOptions {
  readonly store: Pick<KubernetesHistoryStore, "sweep">;
  readonly state: Pick<CoreState, "delivery">;
  readonly clock: Clock;
  readonly log: Pick<Log, "warn">;
}

/** Deletes unused histories every hour, and soon after the set of histories in use has changed. Never rejects. */
export async function sweepHistories({ store, state, clock, log }: SweepOptions, signal: AbortSignal): Promise<void> {
  let lastSweep = { text: "", dueMs: 0 };
  for (;;) {
    await pause({ clock, ms: checkEveryMs, signal });
    if (signal.aborted) return;
    const kept = listKeptHistories(state);
    const text = [...kept].map(String).sort().join();
    const now = clock.now();
    if (text === lastSweep.text && now < lastSweep.dueMs) continue;
    lastSweep = { text, dueMs: now + sweepEveryMs };
    try {
      const continued = listContinuedHistories(state);
      const isContinued = (it: Parameters<typeof getHistoryKey>[0]) => continued.has(getHistoryKey(it));
      await store.sweep(
        { hasWriter: (it) => kept.has(getHistoryKey(it)), isContinued, isGranted: (it) => kept.get(getHistoryKey(it)), now },
        signal,
      );
    } catch (error) {
      // Without the CRD or the permission, there is nothing to sweep. A Notification that needs a history reports what is
      // missing.
      if (signal.aborted || (error instanceof KubernetesError && (error.status === 403 || error.status === 404))) continue;
      log.warn({ error }, "rollout history cleanup failed; retrying");
      lastSweep.dueMs = 0;
    }
  }
}

function getHistoryKey({ namespace, name }: { namespace: string; name: string }): string {
  return `${namespace}/${name}`;
}

/** The histories to keep, and whether each has a grant; undefined while its stream has no rule. */
export function listKeptHistories({ delivery }: SweepOptions["state"]): ReadonlyMap<string, boolean | undefined> {
  const addresses = [...delivery.streams.values()].filter(keepsHistory).map(({ identity, rule }) => {
    const name = toHistoryName({ gitRepo: identity.gitRepoName, target: identity.target });
    return [
      getHistoryKey({ namespace: identity.gitRepoNamespace, name }),
      rule === null ? undefined : rule.isGranted === true,
    ] as const;
  });
  return new Map(addresses);
}

/** The all-clusters histories of the GitRepos that now have a separate history for each cluster stage. */
function listContinuedHistories({ delivery }: SweepOptions["state"]): ReadonlySet<string> {
  // A stream has no rule until its GitRepo is evaluated, and its earlier history must not be deleted in the meantime.
  const mayBelongToStage = ({ identity, rule }: StreamState) =>
    identity.target !== "" && (rule === null || rule.targets.configured !== undefined);
  const streams = [...delivery.streams.values()].filter((it) => keepsHistory(it) && mayBelongToStage(it));
  return new Set(
    streams.map(({ identity: it }) =>
      getHistoryKey({ namespace: it.gitRepoNamespace, name: toHistoryName({ gitRepo: it.gitRepoName, target: "" }) }),
    ),
  );
}

/** A stream that has moved keeps its history, because another shard continues it. */
function keepsHistory({ destinationType, orphanedFor, queue }: StreamState): boolean {
  const isEnding = (orphanedFor === "removed" || orphanedFor === "vacant") && queue.length > 0;
  return (
    getDestinationTraits(destinationType).keepsRollouts === true && (orphanedFor === "" || orphanedFor === "moved" || isEnding)
  );
}
