import { timingDefaults } from "../../notification/resolving/defaults.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { gitRepoOf } from "./apps.ts";
import type { FleetCounts, Present } from "./present.ts";

// A history hears of a commit that changes nothing on its target only with the outcome. Until then it is behind Fleet, and all
// is well. Fleet does not say when its commit came, so a history is excused only if something shows that the commit is new.

/** What may pass beside the settle time: 30 s until any commit is shown as pending, 45 s for the git host, and the writes. */
const delayMs = 105_000;

interface Sighting {
  /** The history's commit. */
  readonly commit: string;
  /** When Fleet and the history were last seen at one commit. */
  readonly levelMs?: number | undefined;
  /** When the excuse began. A further commit does not renew it, or a busy repository would hide a history that is stuck. */
  readonly excusedMs?: number | undefined;
}

/** What a reader that asks again and again remembers of each history. */
export type Sightings = ReadonlyMap<string, Sighting>;

interface Looking {
  readonly histories: readonly RolloutHistory[];
  readonly now: number;
  readonly before?: Sightings;
}

/** Sets `FleetCounts.settlingTargets`. */
export function withSettling(present: Present, { histories, now, before }: Looking): { present: Present; sightings: Sightings } {
  const counts = new Map(present.counts);
  const sightings = new Map<string, Sighting>();
  const byCommit = Map.groupBy(histories, (it) => it.current.commit);
  for (const history of histories) {
    const { current, target, lease, settleMs = timingDefaults.settleMs } = history;
    const key = `${gitRepoOf(history)} ${target}`;
    const fleet = counts.get(gitRepoOf(history));
    const last = before?.get(key);
    const known = last?.commit === current.commit ? last : { commit: current.commit, levelMs: last?.levelMs };
    if (fleet?.commit === undefined || fleet.commit === current.commit) {
      sightings.set(key, fleet === undefined ? known : { commit: current.commit, levelMs: now });
      continue;
    }
    // The reader's clock may be behind that of the cluster.
    const isRecent = (ms: number | undefined) => ms !== undefined && Math.abs(now - ms) < settleMs + delayMs;
    const excusedMs =
      known.excusedMs ?? [fleet.announcedMs, known.levelMs].find(isRecent) ?? recentStartIn(byCommit.get(fleet.commit), isRecent);
    sightings.set(key, { ...known, excusedMs });
    if (isRecent(excusedMs) && present.silent.every((it) => it.lease !== lease))
      counts.set(gitRepoOf(history), withSettlingTarget(fleet, target));
  }
  return { present: { ...present, counts }, sightings };
}

function withSettlingTarget(fleet: FleetCounts, target: string): FleetCounts {
  return { ...fleet, settlingTargets: [...(fleet.settlingTargets ?? []), target] };
}

/** When another stage or GitRepo began to roll out the commit that it is at. Only the rollouts of recent states are unpacked. */
function recentStartIn(atCommit: readonly RolloutHistory[] | undefined, isRecent: (ms: number) => boolean): number | undefined {
  const hasBegun = ({ current, rollouts: [newest] }: RolloutHistory) =>
    newest?.commit === current.commit && isRecent(newest.startedMs);
  return atCommit?.find((it) => isRecent(it.current.sinceMs) && hasBegun(it))?.rollouts[0]?.startedMs;
}
