import { debounceEvaluation } from "./debounce.ts";
import { recordClusterChange } from "./check-clusters.ts";
import { scheduleClusterCheck } from "../state/cluster-watch.ts";
import { invalidateAppNames, findSiblingGitRepos } from "../state/app-names.ts";
import { hasSameRuleInputs } from "../notification/resolving/match.ts";
import type { FleetChange, GitRepoRecord, RecordChange } from "../fleet/record.ts";
import { isSameRecord } from "../fleet/same-record.ts";
import { recordShardArrival, dropFromHandover, recordShardDeparture } from "../shards/take-over.ts";
import { isAwaitingCheckin, detectRoutineCheckin } from "../verdict/tracking/routine-checkin.ts";
import { recordIdlePoll } from "../verdict/tracking/track.ts";
import { type CoreState, recheckRules } from "../state/core-state.ts";
import { recordWorkspace } from "../active-rules/change-notifications.ts";
import { requeueGitRepos } from "./wake-git-readers.ts";
import { keepLastLabels } from "../state/rule-for-deleted-git-repo.ts";

/** Applies a change of a Fleet object to the state, and schedules the evaluation of the GitRepos that it affects. */
export function handleFleetChange(state: CoreState, change: FleetChange, now: number): void {
  if (change.kind === "put" && (change.record.kind === "GitRepo" || change.record.kind === "Cluster"))
    recordWorkspace(state, change.record.namespace);
  if (change.kind === "elsewhere") {
    recordWorkspace(state, change.gitRepo.namespace);
    updateOtherShardGitRepo(state, change.gitRepo.uid, change.gitRepo);
    recordShardDeparture(state, change.gitRepo);
    return handleRecordChange(state, { kind: "remove", recordKind: "GitRepo", uid: change.gitRepo.uid }, now);
  }
  if (change.kind === "remove" && change.recordKind === "GitRepo") {
    dropFromHandover(state, change.uid);
    updateOtherShardGitRepo(state, change.uid, null);
  }
  return handleRecordChange(state, change, now);
}

/** Records a GitRepo of another shard; `after` is null once it has left. This shard's GitRepos may gain or lose a context. */
export function updateOtherShardGitRepo(state: CoreState, uid: string, after: GitRepoRecord | null): void {
  const before = state.gitReposElsewhere.replace(uid, after);
  // A Notification may have got its first GitRepo, or lost its last.
  if (!hasSameRules(before, after)) state.isReportDue = true;
  recheckSiblings(state, before, after);
}

function handleRecordChange(state: CoreState, change: RecordChange, now: number): void {
  const kind = change.kind === "put" ? change.record.kind : change.recordKind;
  const routineCheckin = detectRoutineCheckin(change, state.inventory);
  const before = state.inventory.getRecord(change);
  if (kind === "Cluster") recordClusterChange(state, { before, change, isRoutine: routineCheckin !== null }, now);
  state.losses.record(change, now);
  const affected = state.inventory.apply(change);
  const after = state.inventory.getRecord(change);
  for (const uid of affected) {
    state.stageResolvers.applyChange(uid, { before, change });
    if (kind === "GitRepo") handleGitRepoChange(state, uid, now);
    else if (kind === "Bundle" || kind === "BundleDeployment") debounceEvaluation(state, { uid, before, after }, now);
    else if (routineCheckin === null || isAwaitingCheckin(state.memories.get(uid), routineCheckin)) state.toEvaluate.add(uid);
  }
  if (kind === "ClusterGroup") scheduleClusterCheck(state);
  // A target may have got its first cluster, or lost its last.
  if (kind === "ClusterGroup" || (kind === "Cluster" && routineCheckin === null)) state.isReportDue = true;
  // The inventory has no GitRepo for a cluster that has lost all its bundles.
  if (kind === "Cluster" && change.kind === "remove")
    for (const [uid, { absences }] of state.memories) if (absences.untargeted.length > 0) state.toEvaluate.add(uid);
}

/** Handles a GitRepo that was created, changed or deleted. */
function handleGitRepoChange(state: CoreState, uid: string, now: number): void {
  const after = state.inventory.view(uid)?.gitRepo ?? null;
  const before = state.gitRepos.replace(uid, after);
  if (isIdlePoll(state, before, after)) return;
  state.toEvaluate.add(uid);
  if (before === null && after !== null) recordShardArrival(state, after, now);
  if (before !== null && after === null) keepLastLabels(state, before);
  recheckSiblings(state, before, after);
}

/** Re-evaluates the GitRepos whose rules, status contexts or app names may depend on the changed GitRepo. */
function recheckSiblings(state: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): void {
  if (!state.isSynced || hasSameRules(before, after)) return;
  invalidateAppNames(state, before, after);
  // Another receiver may now report an app of an offline cluster.
  scheduleClusterCheck(state);
  for (const gitRepo of [before, after].filter((it) => it !== null)) {
    recheckRules(state, gitRepo);
    requeueGitRepos(state, findSiblingGitRepos(state, gitRepo));
  }
}

/** True if the GitRepo was only polled again and shows nothing new. */
function isIdlePoll({ memories }: CoreState, before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return false;
  const memory = memories.get(after.uid);
  return (
    memory !== undefined &&
    isSameRecord({ ...before, lastPollingMs: after.lastPollingMs }, after) &&
    recordIdlePoll(memory, after)
  );
}

/**
 * True if no stream gains or loses its rule or GitRepo. Rules depend on a GitRepo's name, labels and repository, and groups on
 * its branch or revision. A poll changes none of these.
 */
function hasSameRules(before: GitRepoRecord | null, after: GitRepoRecord | null): boolean {
  if (before === null || after === null) return before === after;
  return before.suspended === after.suspended && hasSameRuleInputs(before, after);
}
