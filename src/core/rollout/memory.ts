import type { BundleRecord, Place } from "../fleet/record.ts";
import type { Assignment, Recalled } from "./assignment.ts";
import type { JobOutcome } from "./is-applied.ts";
import { type ReadyRule, readyRule } from "./ready-rule.ts";
import type { ReasonCode } from "./reason-codes.ts";
import type { RolloutKey } from "./rollout.ts";
import type { Trouble } from "./health.ts";

/** A branch's head as its host reported it. `askedMs`: when the request was sent, to order the answer among other facts. */
export interface BranchHead {
  readonly sha: string;
  readonly askedMs: number;
}

export interface ShownCommit {
  readonly commit: string;
  /** null once the GitRepo was pointed to another repository. */
  readonly repository: string | null;
}

/**
 * The memory of a GitRepo's current rollout: times and observations that cannot be read again. It is independent of any
 * Notification's settings. Only track.ts and `ofItsRepository` update it. Times are milliseconds since the epoch; Infinity means
 * that the condition is not true.
 */
export interface RolloutMemory {
  readonly rule: ReadyRule;
  key: RolloutKey | null;
  /** The last commit that was healthy on every cluster when the next rollout began, and since when; null if none was. */
  former: { readonly commit: string; readonly sinceMs: number } | null;
  /** The last commit whose repository was known; null before the first check (core/of-its-repository.ts). */
  shown: ShownCommit | null;
  /** The GitRepo's branch and revision, which are known from nowhere else once it is deleted. */
  followed: { readonly branch: string; readonly revision: string };
  startedMs: number;
  /** The start of the first attempt at this commit. A problem that is older is not the commit's. */
  commitMs: number;
  /** What the rollout has taken away: by `namespace/name` the clusters that lost a bundle, and the names of those bundles. */
  readonly removed: { readonly clusters: Map<string, Place>; readonly bundles: Set<string> };
  /** True if something changed, but a restart has lost on which clusters. */
  isChangedEverywhere: boolean;
  /** See `Rollout.mayHaveComeEarlier`. The streams' journals store it. */
  mayHaveComeEarlier: boolean;
  /** The first of the Jobs that failed alike before this rollout; null if the last Job succeeded. */
  failedJob: { readonly commit: string; readonly cause: string; readonly sinceMs: number } | null;
  /** True once the whole rule held. Later changes do not belong to the rollout. */
  hasMetRule: boolean;
  /** The time of the rollout's last progress. A repeated step does not count. */
  progressMs: number;

  readonly job: JobMemory;
  readonly polls: PollMemory;
  /** Since when rule A holds without a break, and when it first held for the Job that was seen last. */
  appliedMs: number;
  firstAppliedMs: number;
  /**
   * Only a poll after this time confirms the commit. It is `status.lastPollingTriggered` when rule A first held, or the Job's
   * completion if that is later: a poll from before the completion may be seen after it.
   */
  firstAppliedPollMs: number;
  confirmedMs: number;
  branchHead: BranchHead | null;
  /** Since when the host is known to have another head than the rollout's commit. Known only if a rule asks for `GitRepoBehind`. */
  behindMs: number;
  /** A commit that Fleet polled but refuses (Accepted=False), and since when. */
  refused: { readonly commit: string; readonly sinceMs: number } | null;
  /** Since when each part of rule A does not hold. */
  readonly waits: Map<ReasonCode, number>;
  /** True if there are as many BundleDeployments as the Bundles count. */
  hasAllDeployments: boolean;
  /** Since when `hasAllDeployments` has its value. */
  countedMs: number;

  /** By uid. */
  readonly bundles: Map<string, Assignment>;
  readonly deployments: Map<string, Assignment & { readonly place: Place }>;
  readonly bundlesByName: Map<string, BundleRecord>;
  /** Uid of a BundleDeployment with unanswered work → its cluster's last check-in when the work was given (track-answers.ts). */
  readonly unanswered: Map<string, number>;
  /** What an earlier process stored, by `assignmentKey`; empty after the first look at the objects. */
  recalled: ReadonlyMap<string, Recalled>;
  /** The `errorKey`s that an earlier process stored; empty after the first look too. */
  recalledErrors: ReadonlySet<string>;
  /** `recalled` in the format of 0.1.0, by `troubleKey`. */
  troubles: ReadonlyMap<string, Trouble>;
  /** The version of the view's change log that was seen; -1: all objects must be read. */
  version: number;
  trackedMs: number;
}

export interface JobMemory {
  outcome: JobOutcome;
  message: string;
  /** `status.completionTime`; 0 if it was not seen. */
  completedMs: number;
  uid: string;
  /** The number of the view's ended Jobs that were already processed. */
  endedCount: number;
  /** `status.lastPollingTriggered` when a Job was last missed: a later poll can replace that Job. */
  missedPollMs: number;
}

export interface PollMemory {
  /** The newest `status.lastPollingTriggered` seen. A write of the whole status was observed to set it back. */
  newestMs: number;
  pollingCommit: string;
  /** Since when polls were seen to fail; Infinity if they do not. */
  failingMs: number;
  /** Polls since the rollout started that still show its commit. */
  later: number;
}

/** An empty memory. `rule` is for tests that leave a clause out. */
export function newMemory(rule: ReadyRule = readyRule): RolloutMemory {
  return {
    rule,
    key: null,
    former: null,
    shown: null,
    followed: { branch: "", revision: "" },
    startedMs: Infinity,
    commitMs: Infinity,
    removed: { clusters: new Map(), bundles: new Set() },
    isChangedEverywhere: false,
    mayHaveComeEarlier: false,
    failedJob: null,
    hasMetRule: false,
    progressMs: 0,
    job: { outcome: "notSeen", message: "", completedMs: 0, uid: "", endedCount: 0, missedPollMs: 0 },
    polls: { newestMs: 0, pollingCommit: "", failingMs: Infinity, later: 0 },
    appliedMs: Infinity,
    firstAppliedMs: Infinity,
    firstAppliedPollMs: Infinity,
    confirmedMs: Infinity,
    branchHead: null,
    behindMs: Infinity,
    refused: null,
    waits: new Map(),
    hasAllDeployments: false,
    countedMs: Infinity,
    bundles: new Map(),
    deployments: new Map(),
    unanswered: new Map(),
    bundlesByName: new Map(),
    recalled: new Map(),
    recalledErrors: new Set(),
    troubles: new Map(),
    version: -1,
    trackedMs: 0,
  };
}

export function isSameKey(one: RolloutKey, other: RolloutKey): boolean {
  return (
    one.commit === other.commit &&
    one.generation === other.generation &&
    one.forceSyncGeneration === other.forceSyncGeneration &&
    one.gitRepoUid === other.gitRepoUid
  );
}

/** The key under which 0.1.0 stored a trouble. */
export function troubleKey(uid: string): string {
  return uid.slice(0, 8);
}
