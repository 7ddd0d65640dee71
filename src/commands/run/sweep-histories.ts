import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import { historyName } from "../../core/history/kept-history.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import type { KubernetesHistoryStore } from "../../kubernetes/rollout-history-store.ts";
import type { Log } from "../../telemetry/log.ts";

/** How often the streams are compared with the last sweep. That costs no request. */
const lookEveryMs = 30_000;
const sweepEveryMs = 3_600_000;

interface SweepOptions {
  readonly store: Pick<KubernetesHistoryStore, "sweep">;
  readonly state: Pick<CoreState, "delivery">;
  readonly clock: Clock;
  readonly log: Pick<Log, "warn">;
}

/** Sweeps the histories each hour, and soon after the set of those that are kept has changed. Never rejects. */
export async function sweepHistories({ store, state, clock, log }: SweepOptions, signal: AbortSignal): Promise<void> {
  let swept = { text: "", dueMs: 0 };
  for (;;) {
    await pause({ clock, ms: lookEveryMs, signal });
    if (signal.aborted) return;
    const kept = keptAddresses(state);
    const text = [...kept].map(String).sort().join();
    const now = clock.now();
    if (text === swept.text && now < swept.dueMs) continue;
    swept = { text, dueMs: now + sweepEveryMs };
    try {
      const continued = continuedAddresses(state);
      const isContinued = (it: Parameters<typeof keyOf>[0]) => continued.has(keyOf(it));
      await store.sweep(
        { isKept: (it) => kept.has(keyOf(it)), isContinued, isGranted: (it) => kept.get(keyOf(it)), now },
        signal,
      );
    } catch (error) {
      // Without the CRD or the right, there is nothing to sweep. A Notification that wants a history says what is missing.
      if (signal.aborted || (error instanceof KubernetesError && (error.status === 403 || error.status === 404))) continue;
      log.warn({ error }, "rollout history cleanup failed; retrying");
      swept.dueMs = 0;
    }
  }
}

function keyOf({ namespace, name }: { namespace: string; name: string }): string {
  return `${namespace}/${name}`;
}

/** The histories that are kept, and whether each has a grant; undefined while its stream has no rule. */
export function keptAddresses({ delivery }: SweepOptions["state"]): ReadonlyMap<string, boolean | undefined> {
  const addresses = [...delivery.streams.values()].filter(keepsHistory).map(({ identity, rule }) => {
    const name = historyName({ gitRepo: identity.gitRepoName, target: identity.target });
    return [keyOf({ namespace: identity.gitRepoNamespace, name }), rule === null ? undefined : rule.isGranted === true] as const;
  });
  return new Map(addresses);
}

/** The histories of all clusters together, of the GitRepos that have one for each stage of their clusters now. */
function continuedAddresses({ delivery }: SweepOptions["state"]): ReadonlySet<string> {
  // A stream has no rule until its GitRepo is judged, and its past must not be deleted meanwhile.
  const mayBeOfStage = ({ identity, rule }: StreamState) =>
    identity.target !== "" && (rule === null || rule.targets.written !== undefined);
  const streams = [...delivery.streams.values()].filter((it) => keepsHistory(it) && mayBeOfStage(it));
  return new Set(
    streams.map(({ identity: it }) =>
      keyOf({ namespace: it.gitRepoNamespace, name: historyName({ gitRepo: it.gitRepoName, target: "" }) }),
    ),
  );
}

/** Another shard goes on with a stream that has moved. */
function keepsHistory({ destinationType, orphanedFor, queue }: StreamState): boolean {
  const isEnding = (orphanedFor === "removed" || orphanedFor === "vacant") && queue.length > 0;
  return traitsOf(destinationType).keepsRollouts === true && (orphanedFor === "" || orphanedFor === "moved" || isEnding);
}
