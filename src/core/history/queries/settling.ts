import { timingDefaults } from "../../notification/resolving/defaults.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { getSourceKey } from "./apps.ts";
import type { FleetCounts, LiveStatus } from "./live-status.ts";

// A commit that changes nothing on a target reaches the history only with its outcome. Until then the history is behind Fleet,
// which is normal. Fleet does not record when its commit arrived, so the lag is tolerated only if something shows that the commit
// is new.

/** The lag allowed beyond the settle time: 30 s until any commit is shown as pending, 45 s for the git host, and the writes. */
const delayMs = 105_000;

interface Lag {
  /** The history's commit. */
  readonly commit: string;
  /** When Fleet and the history were last seen at the same commit. */
  readonly inSyncMs?: number | undefined;
  /** A further commit does not reset this, or a busy repository would hide a stuck history. */
  readonly toleratedSinceMs?: number | undefined;
}

/** What a reader that polls, such as the board, keeps about each history between polls. */
export type HistoryLags = ReadonlyMap<string, Lag>;

interface SettlingOptions {
  readonly histories: readonly RolloutHistory[];
  readonly now: number;
  readonly before?: HistoryLags;
}

/**
 * Sets `FleetCounts.settlingTargets` to the targets whose lag is tolerated. Pass the returned `lags` to the next call as
 * `before`.
 */
export function markSettlingTargets(
  present: LiveStatus,
  { histories, now, before }: SettlingOptions,
): { present: LiveStatus; lags: HistoryLags } {
  const counts = new Map(present.counts);
  const lags = new Map<string, Lag>();
  const byCommit = Map.groupBy(histories, (it) => it.current.commit);
  for (const history of histories) {
    const { current, target, lease, settleMs = timingDefaults.settleMs } = history;
    const key = `${getSourceKey(history)} ${target}`;
    const fleet = counts.get(getSourceKey(history));
    const last = before?.get(key);
    const lag = last?.commit === current.commit ? last : { commit: current.commit, inSyncMs: last?.inSyncMs };
    if (fleet?.commit === undefined || fleet.commit === current.commit) {
      lags.set(key, fleet === undefined ? lag : { commit: current.commit, inSyncMs: now });
      continue;
    }
    // The reader's clock may be behind that of the cluster.
    const isRecent = (ms: number | undefined) => ms !== undefined && Math.abs(now - ms) < settleMs + delayMs;
    // The commit is new if a webhook announced it recently, the history was in sync recently, or another rollout of it just
    // began.
    const toleratedSinceMs =
      lag.toleratedSinceMs ??
      [fleet.announcedMs, lag.inSyncMs].find(isRecent) ??
      findRecentStartMs(byCommit.get(fleet.commit), isRecent);
    lags.set(key, { ...lag, toleratedSinceMs });
    if (isRecent(toleratedSinceMs) && present.stoppedWriters.every((it) => it.lease !== lease))
      counts.set(getSourceKey(history), withSettlingTarget(fleet, target));
  }
  return { present: { ...present, counts }, lags };
}

function withSettlingTarget(fleet: FleetCounts, target: string): FleetCounts {
  return { ...fleet, settlingTargets: [...(fleet.settlingTargets ?? []), target] };
}

/**
 * When one of these histories recently began to roll out its current commit. Rollouts are unpacked only if the state is recent.
 */
function findRecentStartMs(
  atCommit: readonly RolloutHistory[] | undefined,
  isRecent: (ms: number) => boolean,
): number | undefined {
  const hasBegun = ({ current, rollouts: [newest] }: RolloutHistory) =>
    newest?.commit === current.commit && isRecent(newest.startedMs);
  return atCommit?.find((it) => isRecent(it.current.sinceMs) && hasBegun(it))?.rollouts[0]?.startedMs;
}
