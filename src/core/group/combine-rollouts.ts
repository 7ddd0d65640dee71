import type { AppName } from "../fleet/record.ts";
import type { RelationLookup } from "../git/relation.ts";
import { limits } from "../limits.ts";
import { computePhase } from "../verdict/phase.ts";
import type { ClusterCounts, GitRepoCounts, Rollout } from "../verdict/rollout.ts";
import type { RepositoryGroup } from "./repository-group.ts";

/**
 * The rollout of a group, for the newest commit that any member shows. It is ready when all members have deployed exactly that
 * commit, and failed as soon as the commit fails for one. It waits for members that still show another commit.
 *
 * `members`: at least one, of one group and one target. null while the newest commit is unknown. O(members + commits²).
 */
export function combineRollouts(
  { group, members }: { group: RepositoryGroup; members: readonly Rollout[] },
  relation: RelationLookup,
): Rollout | null {
  const sorted = members.toSorted((one, other) => (one.gitRepo.name < other.gitRepo.name ? -1 : 1));
  const [first] = sorted;
  if (first === undefined) throw new Error("a group has at least one GitRepo");
  const commit = findNewestCommit(sorted, relation);
  if (commit === null) return null;
  const atCommit = sorted.filter((it) => it.key.commit === commit);
  const gitRepos = countGitRepos(sorted, commit);
  const failed = findFailedMember(atCommit, gitRepos);
  const changed = atCommit.filter((it) => it.changed);
  return {
    gitRepo: {
      ...first.gitRepo,
      ...group,
      revision: "",
      labels: {},
      annotations: {},
      app: { name: group.name, ...getSharedStage(sorted) },
      bundleApps: undefined,
      creationMs: Math.min(...sorted.map((it) => it.gitRepo.creationMs)),
    },
    target: first.target,
    key: {
      gitRepoUid: group.uid,
      commit,
      // A new attempt of any member is a new attempt of the group.
      generation: sum(sorted, (it) => it.key.generation),
      forceSyncGeneration: sum(sorted, (it) => it.key.forceSyncGeneration),
    },
    phase: computePhase({ hasFailed: failed !== null, isDeployed: gitRepos.ready === gitRepos.total }),
    applied: atCommit.length === sorted.length && atCommit.every((it) => it.applied),
    confirming: false,
    waitingFor: sorted.flatMap((it) => it.waitingFor).slice(0, limits.reasonsMax),
    failure: failed?.failure ?? null,
    clusters: countClusters(sorted.map((it) => it.clusters)),
    bundles: sum(sorted, (it) => it.bundles),
    changed: changed.length > 0,
    ...(changed.length > 0 && changed.every((it) => it.isChangeInherited === true) && { isChangeInherited: true }),
    startedMs: Math.min(...atCommit.map((it) => it.startedMs)),
    wanted: atCommit.every((it) => it.wanted),
    gitRepos,
    ...(atCommit.some((it) => it.gitRepo.revision !== "") && { isPinned: true }),
  };
}

/**
 * The member whose failure is reported for the group; null if there is none. A pre-existing failure counts only once all other
 * members have an outcome, because the commit's author waits for these outcomes.
 */
function findFailedMember(members: readonly Rollout[], { total, ready, failed }: GitRepoCounts): Rollout | null {
  const failing = members.filter((it) => it.phase === "failed");
  // Only a pre-existing failure has `standingSinceMs`.
  const failedByCommit = failing.find((it) => it.failure?.standingSinceMs === undefined);
  if (failedByCommit !== undefined) return failedByCommit;
  if (ready + failed !== total) return null;
  // The newest failure is the one that may not have been reported yet.
  const [newest] = failing.toSorted((a, b) => (b.failure?.standingSinceMs ?? 0) - (a.failure?.standingSinceMs ?? 0));
  return newest ?? null;
}

/**
 * The newest commit that any member shows; "" if none shows a commit, and null while git's order is not known yet. Among
 * unrelated commits, the one whose rollout began last is the newest.
 */
function findNewestCommit(members: readonly Rollout[], relation: RelationLookup): string | null {
  const startedMs = new Map<string, number>();
  for (const { key, startedMs: beganMs } of members) {
    if (key.commit !== "") startedMs.set(key.commit, Math.max(beganMs, startedMs.get(key.commit) ?? -Infinity));
  }
  let newest = "";
  let isKnown = true;
  for (const [commit, beganMs] of startedMs) {
    const order = newest === "" ? "ahead" : relation(newest, commit);
    if (order === "unknownYet") isKnown = false;
    const isUnrelated = order === "diverged" || order === "unknownEver";
    if (order === "ahead" || (isUnrelated && beganMs >= (startedMs.get(newest) ?? -Infinity))) newest = commit;
  }
  return isKnown ? newest : null;
}

function getSharedStage(members: readonly Rollout[]): Pick<AppName, "stage"> {
  const [stage, ...others] = new Set(members.map((it) => it.gitRepo.app?.stage));
  return stage === undefined || others.length > 0 ? {} : { stage };
}

function countGitRepos(members: readonly Rollout[], commit: string): GitRepoCounts {
  const names = (wanted: (rollout: Rollout) => boolean) => members.filter(wanted).map((it) => it.gitRepo.name);
  const isAtCommit = ({ key }: Rollout) => key.commit === commit;
  const ready = names((it) => isAtCommit(it) && it.phase === "ready");
  const failed = names((it) => isAtCommit(it) && it.phase === "failed");
  const waiting = names((it) => !isAtCommit(it) || it.phase === "deploying");
  return {
    total: members.length,
    ready: ready.length,
    failed: failed.length,
    failedNames: failed.slice(0, limits.listedClustersMax),
    waitingNames: waiting.slice(0, limits.listedClustersMax),
  };
}

function countClusters(counts: readonly ClusterCounts[]): ClusterCounts {
  const names = (read: (it: ClusterCounts) => readonly string[]) =>
    [...new Set(counts.flatMap(read))].toSorted().slice(0, limits.listedClustersMax);
  return {
    total: sum(counts, (it) => it.total),
    ready: sum(counts, (it) => it.ready),
    failed: sum(counts, (it) => it.failed),
    offline: sum(counts, (it) => it.offline),
    paused: sum(counts, (it) => it.paused),
    updating: sum(counts, (it) => it.updating),
    offlineNames: names((it) => it.offlineNames),
    pausedNames: names((it) => it.pausedNames),
    failedNames: names((it) => it.failedNames),
    updatingNames: names((it) => it.updatingNames),
  };
}

function sum<T>(list: readonly T[], read: (it: T) => number): number {
  return list.reduce((total, it) => total + read(it), 0);
}
