import type { GitRepoRecord } from "../../fleet/record.ts";
import type { BundleRecord, DeploymentLocation } from "../../fleet/bundle-record.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { type Assignment, carryOverAssignment } from "./assignment.ts";
import { type ReadyRule, readyRule } from "../ready-rule/ready-rule.ts";
import { type RestoredMemory, nothingRestored } from "./restored-memory.ts";
import type { RolloutKey } from "../rollout.ts";
import { type JobMemory, noJob } from "./track-jobs.ts";
import type { PollMemory } from "./track-polls.ts";
import type { AppliedCommit, ShownCommit } from "./known-commits.ts";
import { type Absences, noAbsences } from "./absences.ts";
import { type CommitProof, noCommitProof, resetCommitProof, updateWrittenTimes } from "./commit-proof.ts";

/**
 * The memory of a GitRepo's current rollout: times and observations that cannot be read again. It is independent of any
 * Notification's settings. Each field is changed only by the file that declares it: this one or commit-proof.ts. Times are
 * milliseconds since the epoch; Infinity means that the condition is not true.
 */
export type RolloutMemory = Readonly<MutableMemory> & CommitProof;

interface MutableMemory {
  readonly rule: ReadyRule;
  key: RolloutKey | null;
  /** The last commit that Fleet applied before this rollout, and the earliest time since when it may run; null if none. */
  previous: AppliedCommit | null;
  /** The last commit whose repository was known; null before the first check (core/reconcile/foreign-commit.ts). */
  shown: ShownCommit | null;
  /** The GitRepo's branch and revision, which are known from nowhere else once it is deleted. */
  followed: { readonly branch: string; readonly revision: string };
  startedMs: number;
  /** The start of the first attempt at this commit. A problem that is older is not the commit's. */
  commitMs: number;
  /** What the rollout has removed: by `namespace/name` the clusters that lost a bundle, and the names of those bundles. */
  readonly removed: { readonly clusters: Map<string, DeploymentLocation>; readonly bundles: Set<string> };
  /** True if something changed, but a restart has lost on which clusters. */
  isChangedEverywhere: boolean;
  /** True once an object has vanished while this process watched, or since the previous process stored the memory. */
  hasLostObjects: boolean;
  /** The previous commit, if its Job may have cloned the rollout's commit; else "". See `Rollout.mayHaveComeEarlier`. */
  unconfirmedCommit: string;
  /** The previous commit, if it met the whole ready rule; else "". Every object had its label, so any other label is newer. */
  completedCommit: string;
  /** The first of the Jobs that failed with the same error before this rollout; null if the last Job succeeded. */
  failedJob: { readonly commit: string; readonly cause: string; readonly sinceMs: number } | null;
  /** True once the whole ready rule held. Later changes do not belong to the rollout. */
  hasMetRule: boolean;
  /** The time of the rollout's last progress. A repeated step does not count. */
  progressMs: number;

  job: JobMemory;
  polls: PollMemory;
  /** A commit that Fleet polled but rejects (Accepted=False), and since when. */
  rejected: { readonly commit: string; readonly sinceMs: number } | null;
  /** True if there are as many BundleDeployments as the Bundles count. */
  hasAllDeployments: boolean;
  /** Since when `hasAllDeployments` has its value. */
  countedMs: number;

  /** By uid. */
  readonly bundles: Map<string, Assignment>;
  readonly deployments: Map<string, Assignment & DeploymentLocation>;
  readonly bundlesByName: Map<string, BundleRecord>;
  /**
   * By uid, the BundleDeployments whose agent has not responded to new work. The value is the cluster's last check-in when the
   * work was given (track-responses.ts).
   */
  readonly awaitingAgent: Map<string, number>;
  /** What an earlier process stored. Empty after the first pass over the objects. */
  restored: RestoredMemory;
  /** The version of the view's change log that was seen; -1: all objects must be read. */
  version: number;
  trackedMs: number;
  /** The series of the gauge of failing apps, serialized by reconcile/failing-apps.ts and opaque here; "" if there are none. */
  failingApps: string;
  absences: Absences;
}

/** The fields of this file that every attempt resets. */
const attemptDefaults = {
  hasMetRule: false,
  hasAllDeployments: false,
  countedMs: Infinity,
  version: -1,
} satisfies Partial<MutableMemory>;

/** An empty memory. `rule` is for tests that leave a clause out. */
export function newMemory(rule: ReadyRule = readyRule): RolloutMemory {
  return {
    rule,
    key: null,
    previous: null,
    shown: null,
    followed: { branch: "", revision: "" },
    startedMs: Infinity,
    commitMs: Infinity,
    removed: { clusters: new Map(), bundles: new Set() },
    isChangedEverywhere: false,
    hasLostObjects: false,
    unconfirmedCommit: "",
    completedCommit: "",
    failedJob: null,
    progressMs: 0,
    job: { ...noJob },
    polls: { newestMs: 0, pollingCommit: "", failingMs: Infinity, laterCount: 0 },
    rejected: null,
    bundles: new Map(),
    deployments: new Map(),
    awaitingAgent: new Map(),
    bundlesByName: new Map(),
    restored: nothingRestored,
    trackedMs: 0,
    failingApps: "",
    absences: noAbsences,
    ...noCommitProof,
    ...attemptDefaults,
  };
}

/**
 * Begins an attempt: after a new commit, an edit of the GitRepo or a forced sync. The last attempt's `CommitProof` is dropped,
 * but the assignments stay. `isConfirmed`: the last Job is known to have cloned its own commit. If not, that Job may have cloned
 * the new commit, so the clusters that it changed stay changed.
 */
export function beginAttempt(
  memory: MutableMemory & CommitProof,
  { isConfirmed, ...next }: Pick<MutableMemory, "previous" | "failedJob"> & { key: RolloutKey; isConfirmed: boolean },
  now: number,
): void {
  const { job, polls } = memory;
  const from = memory.key?.commit ?? "";
  const transition = { from, to: next.key.commit, isConfirmed, isRepeat: memory.commitMs < memory.startedMs };
  for (const it of [...memory.bundles.values(), ...memory.deployments.values()])
    carryOverAssignment(it, { ...transition, isUnseen: hasUncountedIds(memory, it) });
  if (from !== next.key.commit) {
    if (isConfirmed) memory.removed.clusters.clear();
    memory.removed.bundles.clear();
    memory.isChangedEverywhere &&= !isConfirmed;
    memory.unconfirmedCommit = isConfirmed ? "" : from;
    memory.completedCommit = memory.hasMetRule ? from : "";
    memory.commitMs = now;
  }
  resetCommitProof(memory);
  Object.assign(memory, attemptDefaults, next, { startedMs: now, progressMs: now });
  memory.job = { ...noJob, endedCount: job.endedCount, missedPollMs: polls.newestMs };
  memory.polls = { ...polls, laterCount: 0 };
}

/** True if the object's ids are not those of the rollout that is ending, nor of an earlier one. */
function hasUncountedIds({ restored, hasMetRule }: MutableMemory, { key, labelledMs, changedBy }: Assignment): boolean {
  // Just after a restart: the previous process did not store these ids.
  if (restored.assignments.size > 0) return !restored.assignments.has(key);
  // The rollout was complete, and then the object changed and got another commit's label.
  return hasMetRule && labelledMs === Infinity && changedBy !== "";
}

/**
 * Ends a restart, once the objects were compared with what was stored. If objects have vanished, their clusters are unknown, so
 * all clusters count as changed. A rollout that was not stuck has no stored time of progress, and gets its full deadline again.
 */
export function finishRestore(memory: MutableMemory, now: number): void {
  memory.hasLostObjects = memory.restored.assignments.size > memory.bundles.size + memory.deployments.size;
  memory.isChangedEverywhere ||= memory.hasLostObjects && !memory.hasMetRule;
  if (memory.progressMs === Infinity) memory.progressMs = now;
  memory.restored = nothingRestored;
}

/**
 * Tracks a commit that Fleet rejects (a restriction, a secret, a Job that cannot be created). It is only in `pollingCommit`
 * (fleet-facts §1.1, step 3). After a restart a known rejection is due at once: the older commit must not be reported in between.
 */
export function trackRejectedCommit(
  memory: MutableMemory,
  { pollingCommit, commit, accepted }: GitRepoRecord,
  now: number,
): void {
  const isRejected = accepted?.status === "False" && pollingCommit !== "" && pollingCommit !== commit;
  const isKnownRejection = memory.key?.commit === pollingCommit;
  const sinceMs = isKnownRejection ? now - limits.rejectedMs : now;
  if (!isRejected) memory.rejected = null;
  else if (memory.rejected?.commit !== pollingCommit) memory.rejected = { commit: pollingCommit, sinceMs };
}

/** Records whether the Job has written Bundles. The first time counts as progress. */
export function recordWritten(memory: MutableMemory & CommitProof, isWritten: boolean, now: number): void {
  if (updateWrittenTimes(memory, isWritten, now)) recordProgress(memory, now);
}

export function recordShownCommit(memory: MutableMemory, shown: ShownCommit): void {
  memory.shown = shown;
}

export function recordFailingApps(memory: MutableMemory, failingApps: string): void {
  memory.failingApps = failingApps;
}

export function recordAbsences(memory: MutableMemory, absences: Absences): void {
  memory.absences = absences;
}

/** Starts the deadline of Fleet's controllers again. */
export function recordProgress(memory: MutableMemory, now: number): void {
  memory.progressMs = now;
}

/**
 * Drops a deleted object. Until the whole rule has held, a lost BundleDeployment is a change of this rollout; later it is a
 * cluster that leaves. The loss restarts the settle time also if the count was wrong before, because a target may not wait for
 * the count (missing-deployments.ts).
 */
export function removeTrackedObject(memory: MutableMemory, uid: string): void {
  const { bundles, bundlesByName, deployments, removed } = memory;
  if (bundles.delete(uid)) for (const [name, it] of bundlesByName) if (it.uid === uid) bundlesByName.delete(name);
  const assignment = deployments.get(uid);
  if (assignment === undefined) return;
  const { clusterNamespace, clusterName, bundleName } = assignment;
  const location = { clusterNamespace, clusterName, bundleName };
  deployments.delete(uid);
  memory.hasLostObjects = true;
  memory.awaitingAgent.delete(uid);
  if (!memory.hasAllDeployments) memory.countedMs = Infinity;
  if (memory.hasMetRule) return;
  removed.clusters.set(getClusterKey(location), location);
  removed.bundles.add(location.bundleName);
}

/** Records that the objects were read up to `version` of the change log, and whether all BundleDeployments exist. */
export function recordDeploymentCount(
  memory: MutableMemory,
  { version, hasAll }: { version: number; hasAll: boolean },
  now: number,
): void {
  memory.countedMs = hasAll === memory.hasAllDeployments ? Math.min(memory.countedMs, now) : now;
  memory.hasAllDeployments = hasAll;
  memory.version = version;
}

/** The last step of `updateMemory`. */
export function finishTracking(
  memory: MutableMemory,
  { gitRepo, hasMetRule }: { gitRepo: GitRepoRecord; hasMetRule: boolean },
  now: number,
): void {
  memory.followed = { branch: gitRepo.branch, revision: gitRepo.revision };
  memory.hasMetRule = hasMetRule;
  memory.trackedMs = now;
}
