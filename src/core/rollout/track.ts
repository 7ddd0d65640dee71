import type { GitRepoView } from "../fleet/inventory.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { formerOf } from "./former-commit.ts";
import { whyNotApplied } from "./is-applied.ts";
import { isPollTooLate, whyNotConfirmed } from "./is-confirmed.ts";
import { type BranchHead, type RolloutMemory, isSameKey } from "./memory.ts";
import { carryOver } from "./assignment.ts";
import { failedJobOf } from "./job-failure.ts";
import { appliedSubject, confirmedSubject } from "./subjects.ts";
import type { RolloutKey } from "./rollout.ts";
import { followJobs } from "./track-jobs.ts";
import { followObjects } from "./track-objects.ts";

export { type BranchHead, type RolloutMemory, newMemory } from "./memory.ts";

/**
 * Updates the memory from the view. Call it after every change of the GitRepo's objects (one or a batch), and before `judge`.
 * Costs O(changed objects).
 *
 * A rollout **begins** when its key changes: the former rollout is forgotten, except for the assignments. Then its Job, polls,
 * bundles and clusters are **followed**. The commit is first **applied**, then **confirmed** (ready-rule.ts).
 */
export function track(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const { gitRepo } = view;
  memory.polls.failingMs = gitRepo.gitPolling?.status === "False" ? Math.min(memory.polls.failingMs, now) : Infinity;
  followRefusal(memory, gitRepo, now);
  const key = keyOf(memory, gitRepo, now);
  const isNew = memory.key === null || !isSameKey(memory.key, key);
  if (memory.key !== null && memory.trackedMs === 0) resume(memory, view, now);
  if (isNew) begin(memory, { key, gitRepo }, now);
  memory.followed = { branch: gitRepo.branch, revision: gitRepo.revision };
  forgetRecalled(memory);
  // The rollout was not stuck when the former process ended, so its deadline starts again now.
  if (memory.progressMs === Infinity) memory.progressMs = now;
  const isShownByPoll = followPolls(memory, gitRepo, isNew);
  if (followJobs(memory, view, now) === "another") forgetApplied(memory);
  followObjects(memory, view, now);
  followApplied(memory, view, now);
  if (isShownByPoll && memory.polls.newestMs > memory.firstAppliedPollMs) memory.confirmedMs = Math.min(memory.confirmedMs, now);
  if (!memory.hasMetRule) memory.hasMetRule = meetsReadyRule(memory, view, now);
  memory.trackedMs = now;
}

/**
 * Records a poll of an otherwise unchanged GitRepo. Returns true if the commit is already applied, confirmed and wanted, so that
 * no new verdict is needed. Such polls are most of an idle process's work.
 */
export function passPoll(memory: RolloutMemory, gitRepo: GitRepoRecord): boolean {
  if (memory.appliedMs === Infinity || memory.confirmedMs === Infinity || memory.polls.later < 2) return false;
  followPolls(memory, gitRepo, false);
  return true;
}

/** Records the branch's head that `judge` asked for (`wantsBranchHeadAfterMs`). */
export function answerBranchHead(memory: RolloutMemory, head: BranchHead): void {
  if (memory.branchHead !== null && memory.branchHead.askedMs > head.askedMs) return;
  memory.branchHead = head;
  if (head.sha === memory.key?.commit && head.askedMs >= memory.firstAppliedMs) {
    memory.confirmedMs = Math.min(memory.confirmedMs, head.askedMs);
  }
}

/** Records whether Fleet is behind its branch. Returns true if that changes the memory. */
export function noteBehind(memory: RolloutMemory, isBehind: boolean, now: number): boolean {
  const before = memory.behindMs;
  memory.behindMs = isBehind ? Math.min(before, now) : Infinity;
  return memory.behindMs !== before;
}

function keyOf(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): RolloutKey {
  const { refused } = memory;
  const isRefused = refused !== null && now - refused.sinceMs >= limits.refusedMs;
  return {
    gitRepoUid: gitRepo.uid,
    commit: isRefused ? refused.commit : gitRepo.commit,
    generation: gitRepo.generation,
    forceSyncGeneration: gitRepo.forceSyncGeneration,
  };
}

/**
 * A refused commit (a restriction, a secret, a Job that cannot be made) is only in `pollingCommit` (fleet-facts §1.1, step 3).
 */
function followRefusal(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): void {
  const { pollingCommit, commit, accepted } = gitRepo;
  const isRefused = accepted?.status === "False" && pollingCommit !== "" && pollingCommit !== commit;
  if (!isRefused) memory.refused = null;
  else if (memory.refused?.commit !== pollingCommit) {
    // After a restart, continue the refused rollout at once: the older commit must not be reported in between.
    const isKnown = memory.key?.commit === pollingCommit;
    memory.refused = { commit: pollingCommit, sinceMs: isKnown ? now - limits.refusedMs : now };
  }
}

/** Compares the objects with what an earlier process stored, under that process's rollout. */
function resume(memory: RolloutMemory, view: GitRepoView, now: number): void {
  followObjects(memory, view, now);
  memory.trackedMs = now;
}

function forgetRecalled(memory: RolloutMemory): void {
  if (memory.recalled.size + memory.troubles.size === 0) return;
  const hasLostObjects = memory.recalled.size > memory.bundles.size + memory.deployments.size;
  memory.isChangedEverywhere ||= hasLostObjects && !memory.hasMetRule;
  memory.recalled = new Map();
  memory.recalledErrors = new Set();
  memory.troubles = new Map();
}

function begin(memory: RolloutMemory, { key, gitRepo }: { key: RolloutKey; gitRepo: GitRepoRecord }, now: number): void {
  const from = memory.key?.commit ?? "";
  const isConfirmed = hasClonedItsCommit(memory, gitRepo, now);
  memory.former = formerOf(memory);
  memory.failedJob = failedJobOf(memory);
  const succession = { from, to: key.commit, isConfirmed, isRepeat: memory.commitMs < memory.startedMs };
  for (const it of [...memory.bundles.values(), ...memory.deployments.values()])
    carryOver(it, { ...succession, isUnseen: memory.recalled.size > 0 && !memory.recalled.has(it.key) });
  if (isConfirmed && from !== key.commit) {
    memory.removed.clusters.clear();
    memory.isChangedEverywhere = false;
  }
  if (from !== key.commit) {
    memory.removed.bundles.clear();
    memory.commitMs = now;
    memory.mayHaveComeEarlier = !isConfirmed && from !== "";
  }
  memory.key = key;
  memory.startedMs = now;
  memory.progressMs = now;
  memory.hasMetRule = false;
  Object.assign(memory.job, { outcome: "notSeen", message: "", completedMs: 0, uid: "", missedPollMs: memory.polls.newestMs });
  memory.polls.later = 0;
  memory.branchHead = null;
  memory.behindMs = Infinity;
  memory.waits.clear();
  memory.countedMs = Infinity;
  memory.appliedMs = Infinity;
  forgetApplied(memory);
  memory.version = -1;
}

/** The time that a git host's webhook may take to bring Fleet a commit. */
const webhookDelayMs = 15_000;

/** True if the Job of the ending rollout is known to have cloned the commit that it is named after, and no later one. */
function hasClonedItsCommit(memory: RolloutMemory, gitRepo: GitRepoRecord, now: number): boolean {
  const { key, confirmedMs, firstAppliedMs, hasMetRule, followed } = memory;
  if (confirmedMs !== Infinity) return true;
  const isApplied = hasMetRule || firstAppliedMs !== Infinity;
  if (followed.revision === key?.commit) return isApplied;
  if (!isPollTooLate(gitRepo)) return hasMetRule;
  // No poll confirms a commit here. One that follows within moments may have been pushed before the Job cloned.
  const isSoon = firstAppliedMs !== Infinity && now - firstAppliedMs < webhookDelayMs;
  const hasHeadMoved = memory.branchHead !== null && memory.branchHead.sha !== key?.commit;
  return isApplied && !isSoon && !hasHeadMoved;
}

/** A new Job for the same commit clones again, so the earlier confirmation no longer counts. */
function forgetApplied(memory: RolloutMemory): void {
  memory.firstAppliedMs = Infinity;
  memory.firstAppliedPollMs = Infinity;
  memory.confirmedMs = Infinity;
}

/** True if a new poll still shows the rollout's commit. A failed poll also updates the poll time, but does not count. */
function followPolls({ polls, key }: RolloutMemory, gitRepo: GitRepoRecord, isNew: boolean): boolean {
  if (gitRepo.gitPolling?.status === "False") return false;
  const hasPolled = gitRepo.lastPollingMs > polls.newestMs;
  // A poll that finds another commit does not confirm this one. Only a changed `pollingCommit` shows that: Fleet 0.13 has none,
  // and on 0.14 a git webhook can bring a commit while the field still has the older one.
  const bringsAnother = gitRepo.pollingCommit !== key?.commit && gitRepo.pollingCommit !== polls.pollingCommit;
  const denies = gitRepo.pollingCommit !== "" && gitRepo.pollingCommit !== key?.commit;
  polls.newestMs = Math.max(polls.newestMs, gitRepo.lastPollingMs);
  polls.pollingCommit = gitRepo.pollingCommit;
  if (isNew || !hasPolled) return false;
  if (!denies) polls.later += 1;
  return !bringsAnother;
}

function followApplied(memory: RolloutMemory, view: GitRepoView, now: number): void {
  const broken = whyNotApplied(appliedSubject(memory, view, now), memory.rule.applied);
  const codes = new Set(broken.map((it) => it.code));
  for (const code of memory.waits.keys()) if (!codes.has(code)) memory.waits.delete(code);
  for (const code of codes) if (!memory.waits.has(code)) memory.waits.set(code, now);
  if (codes.size > 0) {
    memory.appliedMs = Infinity;
    return;
  }
  memory.appliedMs = Math.min(memory.appliedMs, now);
  if (memory.firstAppliedMs !== Infinity) return;
  memory.firstAppliedMs = now;
  memory.firstAppliedPollMs = Math.max(memory.polls.newestMs, memory.job.completedMs);
  memory.progressMs = now;
}

/** True if all conditions of `ReadyRule` are met on all clusters, even if `timing.settle` has not passed. */
function meetsReadyRule(memory: RolloutMemory, view: GitRepoView, now: number): boolean {
  if (memory.appliedMs === Infinity || !memory.hasAllDeployments || view.bundleDeployments.size === 0) return false;
  if (whyNotConfirmed(confirmedSubject(memory, view.gitRepo, now), memory.rule.confirmed).length > 0) return false;
  for (const assignments of [memory.bundles, memory.deployments])
    for (const { health, labelledMs } of assignments.values()) if (health.code !== null || labelledMs === Infinity) return false;
  return true;
}
