import { getRolloutLandings } from "../landing-changes.ts";
import type { PastRollout, RolloutHistory } from "../rollout-history.ts";
import { listPastRollouts, wasNewestAtRollback } from "./past-rollouts.ts";

const dayMs = 86_400_000;
const periodMs = 30 * dayMs;

/** A stage's deployment metrics. A metric is null if there is no data to compute it from. */
export interface StageMetrics {
  /** The period begins 30 days ago, or with the history if that is shorter. */
  readonly fromMs: number;
  /** The rollouts that reached every cluster. The rate is null for a period of less than a day. */
  readonly deployments: number;
  readonly deploymentsPerDay: number | null;
  /** The median time from start to success, of the rollouts that did not fail on the way. */
  readonly durationMs: number | null;
  /** The median time from the merge of a pull request until it first ran on every cluster. */
  readonly leadTimeMs: number | null;
  /**
   * `finished` counts the rollouts that have a result. `failures` counts those among them that failed or degraded, or whose
   * change was reverted, and one for each rollback. The rate is from 0 to 1.
   */
  readonly finished: number;
  readonly failures: number;
  readonly failureRate: number | null;
  /** The median time from a failure until the stage was healthy again. Several failures in a row count as one. */
  readonly recoveryMs: number | null;
}

/** An app's metrics are those of its last stage. Adding up the stages would count each change several times. */
export function computeStageMetrics(history: RolloutHistory, now: number): StageMetrics {
  const { knownSinceMs, deletedMs = Infinity } = history;
  const rollouts = listPastRollouts(history);
  const toMs = Math.min(now, deletedMs);
  const fromMs = Math.max(knownSinceMs, toMs - periodMs);
  const counted = rollouts.filter((it) => it.startedMs >= fromMs && it.wasFound !== true);
  const deployed = counted.filter((it) => it.deployedMs !== undefined);
  const durations = deployed.flatMap(({ startedMs, deployedMs = 0, endedMs = deployedMs, failure }) => {
    const wasReplacedOrFailedFirst = endedMs < deployedMs || (failure?.sinceMs ?? Infinity) < deployedMs;
    return wasReplacedOrFailedFirst ? [] : [deployedMs - startedMs];
  });
  const reverted = findRevertedRollouts(rollouts);
  const isFailure = (it: PastRollout) => hasFailed(it, rollouts) || reverted.has(it);
  const failures = counted.filter(isFailure).length;
  const finished = counted.filter((it) => it.deployedMs !== undefined || isFailure(it)).length;
  return {
    fromMs,
    deployments: deployed.length,
    deploymentsPerDay: toMs - fromMs < dayMs ? null : (deployed.length * dayMs) / (toMs - fromMs),
    durationMs: computeMedian(durations),
    leadTimeMs: computeMedian(listLeadTimes(rollouts, fromMs)),
    finished,
    failures,
    failureRate: finished === 0 ? null : failures / finished,
    recoveryMs: computeMedian(listRecoveryTimes(rollouts, { fromMs, reverted })),
  };
}

function hasFailed(rollout: PastRollout, rollouts: readonly PastRollout[]): boolean {
  return (rollout.failure !== undefined && rollout.isHeldUp !== true) || wasNewestAtRollback(rollout, rollouts);
}

/** The rollouts that brought a change which a later one reverted, each with the time when that revert ran. */
type RevertTimes = ReadonlyMap<PastRollout, number>;

function findRevertedRollouts(rollouts: readonly PastRollout[]): RevertTimes {
  const reverted = new Map<PastRollout, number>();
  const firstRollouts = new Map<string, PastRollout>();
  for (const rollout of rollouts.toReversed()) {
    const { deployedMs, wasFound, rolledBackFrom } = rollout;
    if (deployedMs === undefined || wasFound === true) continue;
    const { added, removed } = getRolloutLandings(rollout);
    const addedCommits = new Set(added.map((it) => it.mergeCommit));
    for (const { mergeCommit, by } of removed) {
      const firstRollout = firstRollouts.get(mergeCommit);
      // Reverting a revert brings a change back. That does not make the first revert a failure.
      const revertsRevert =
        firstRollout !== undefined && getRolloutLandings(firstRollout).removed.some((it) => addedCommits.has(it.mergeCommit));
      if (by === "revert" && firstRollout !== undefined && !revertsRevert && !reverted.has(firstRollout))
        reverted.set(firstRollout, deployedMs);
    }
    if (rolledBackFrom === undefined) for (const commit of addedCommits) firstRollouts.set(commit, rollout);
  }
  return reverted;
}

/** A pull request counts once, even if it is removed and deployed again. */
function listLeadTimes(rollouts: readonly PastRollout[], fromMs: number): readonly number[] {
  const firstRuns = new Map<string, number | null>();
  // The rollouts are newest first, so the first run is set last. null means that the first run gives no lead time.
  for (const { pullRequests, deployedMs, startedMs, wasFound, rolledBackFrom } of rollouts) {
    if (deployedMs === undefined) continue;
    const isCounted = startedMs >= fromMs && wasFound !== true && rolledBackFrom === undefined;
    for (const { mergeCommit, mergedMs } of pullRequests)
      firstRuns.set(mergeCommit, isCounted && mergedMs !== undefined && mergedMs <= deployedMs ? deployedMs - mergedMs : null);
  }
  return [...firstRuns.values()].filter((it) => it !== null);
}

/**
 * The duration of each recovery. A rollout that was undone without a failure counts as broken from its success until its revert
 * ran, or after a rollback until the next success.
 */
function listRecoveryTimes(
  rollouts: readonly PastRollout[],
  { fromMs, reverted }: { fromMs: number; reverted: RevertTimes },
): readonly number[] {
  const startByEnd = new Map<number, number>();
  let nextDeployedMs: number | undefined;
  for (const rollout of rollouts) {
    const { failure, deployedMs, startedMs } = rollout;
    const endMs = failure === undefined ? (reverted.get(rollout) ?? nextDeployedMs) : failure.untilMs;
    // The rollouts are newest first, so the oldest of several consecutive failures is set last.
    if ((hasFailed(rollout, rollouts) || reverted.has(rollout)) && endMs !== undefined && endMs >= fromMs)
      startByEnd.set(endMs, failure?.sinceMs ?? deployedMs ?? startedMs);
    nextDeployedMs = deployedMs ?? nextDeployedMs;
  }
  return [...startByEnd].map(([endMs, startMs]) => endMs - startMs);
}

function computeMedian(values: readonly number[]): number | null {
  const sorted = values.toSorted((one, other) => one - other);
  const [low, high] = [sorted[Math.ceil(sorted.length / 2) - 1], sorted[Math.floor(sorted.length / 2)]];
  return low === undefined || high === undefined ? null : (low + high) / 2;
}
