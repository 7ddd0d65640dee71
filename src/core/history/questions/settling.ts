import { timingDefaults } from "../../notification/resolving/defaults.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { gitRepoOf } from "./apps.ts";
import type { FleetCounts, Present } from "./present.ts";

// A commit that changes nothing on a target reaches the history only with its outcome. Until then the history is behind Fleet,
// which is normal. Fleet does not say when its commit came, so the lag is excused only if something shows that the commit is new.

/** The lag allowed beyond the settle time: 30 s until any commit is shown as pending, 45 s for the git host, and the writes. */
const delayMs = 105_000;

interface Lag {
  /** The history's commit. */
  readonly commit: string;
  /** When Fleet and the history were last seen at the same commit. */
  readonly levelMs?: number | undefined;
  /** Since when the lag is excused. A further commit does not renew this, or a busy repository would hide a stuck history. */
  readonly excusedMs?: number | undefined;
}

/** What a reader that polls, such as the board, remembers of each history. */
export type Lags = ReadonlyMap<string, Lag>;

interface Reading {
  readonly histories: readonly RolloutHistory[];
  readonly now: number;
  readonly before?: Lags;
}

/** Sets `FleetCounts.settlingTargets`. */
export function withSettling(present: Present, { histories, now, before }: Reading): { present: Present; lags: Lags } {
  const counts = new Map(present.counts);
  const lags = new Map<string, Lag>();
  const byCommit = Map.groupBy(histories, (it) => it.current.commit);
  for (const history of histories) {
    const { current, target, lease, settleMs = timingDefaults.settleMs } = history;
    const key = `${gitRepoOf(history)} ${target}`;
    const fleet = counts.get(gitRepoOf(history));
    const last = before?.get(key);
    const known = last?.commit === current.commit ? last : { commit: current.commit, levelMs: last?.levelMs };
    if (fleet?.commit === undefined || fleet.commit === current.commit) {
      lags.set(key, fleet === undefined ? known : { commit: current.commit, levelMs: now });
      continue;
    }
    // The reader's clock may be behind that of the cluster.
    const isRecent = (ms: number | undefined) => ms !== undefined && Math.abs(now - ms) < settleMs + delayMs;
    const excusedMs =
      known.excusedMs ?? [fleet.announcedMs, known.levelMs].find(isRecent) ?? recentStartIn(byCommit.get(fleet.commit), isRecent);
    lags.set(key, { ...known, excusedMs });
    if (isRecent(excusedMs) && present.silent.every((it) => it.lease !== lease))
      counts.set(gitRepoOf(history), withSettlingTarget(fleet, target));
  }
  return { present: { ...present, counts }, lags };
}

function withSettlingTarget(fleet: FleetCounts, target: string): FleetCounts {
  return { ...fleet, settlingTargets: [...(fleet.settlingTargets ?? []), target] };
}

/**
 * When one of these histories recently began to roll out its current commit. Rollouts are unpacked only if the state is recent.
 */
function recentStartIn(atCommit: readonly RolloutHistory[] | undefined, isRecent: (ms: number) => boolean): number | undefined {
  const hasBegun = ({ current, rollouts: [newest] }: RolloutHistory) =>
    newest?.commit === current.commit && isRecent(newest.startedMs);
  return atCommit?.find((it) => isRecent(it.current.sinceMs) && hasBegun(it))?.rollouts[0]?.startedMs;
}
