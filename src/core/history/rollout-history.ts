import type { StageLabels } from "../app/labels.ts";
import type { AppName } from "../fleet/record.ts";
import type { Version } from "../fleet/version.ts";
import type { BundleNames, DesiredContent, LandingEdit } from "../message/history/bundles-report.ts";
import type { GateTime } from "../message/history/history-data.ts";
import type { HistoryCluster } from "../message/history/placement.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { CauseFields } from "../message/sentences/cause-first.ts";
import type { UnconfirmedReason } from "../pull-requests/unconfirmed.ts";

export type { GateTime, HistoryCluster, StageLabels, Version };

/** What is known of one GitRepo on one target. Times are milliseconds since 1970. All texts and URLs are untrusted. */
export interface RolloutHistory extends Pick<DesiredContent, "stamp" | "hasOwnValues"> {
  readonly namespace: string;
  /**
   * The name of the GitRepo, not that of the Kubernetes object. A HelmOp is `helmop/NAME`: its `repo` is the chart, its `branch`
   * the requested version or range, and each `commit` a version of the chart.
   */
  readonly gitRepo: string;
  /** "" for the unnamed target. */
  readonly target: string;
  /** The target's index among the targets of its Notification, from 0. The unnamed target is last. */
  readonly targetIndex: number;
  /** `spec.repo`, without credentials. */
  readonly repo: string;
  /** The branch that the GitRepo follows, or the revision that it is pinned to. */
  readonly branch: string;
  /** Set if `branch` is a revision. */
  readonly isPinned?: true | undefined;
  readonly labels?: StageLabels | undefined;
  /** The GitRepo's name as a single app. Absent if an earlier version wrote the history: readers then guess. */
  readonly app?: AppName | undefined;
  /** The first 2,000 of the target's clusters. Absent if an earlier version wrote the history. */
  readonly clusters?: readonly HistoryCluster[] | undefined;
  /** Only for readers: NAMESPACE/NAME of the Lease of the writing process. Absent if an earlier version wrote the history. */
  readonly lease?: string | undefined;
  /** The folders that the GitRepo reads; absent for the whole repository. GitRepos of the same folders can be stages of one app. */
  readonly paths?: readonly string[] | undefined;
  /**
   * Set for a tenant that has a grant for the repository. Without it, a tenant's history cannot be a stage of another namespace's
   * app.
   */
  readonly isGranted?: true | undefined;
  /** Nothing is known of the time before this. It moves forwards when old rollouts are dropped. */
  readonly knownSinceMs: number;
  /** Fleet's current commit, even if it changed nothing. */
  readonly current: CurrentCommit;
  /** The last commit that ran on every cluster, even if it changed nothing. Absent if none is known, or the GitRepo is gone. */
  readonly running?: RunningCommit | undefined;
  /** The target's settle time, if it is longer than the default. */
  readonly settleMs?: number | undefined;
  /** Set while Fleet cannot apply commits. */
  readonly blocked?: ApplyBlock | undefined;
  /** Absent if the target has no gate. */
  readonly gate?: GateTime | undefined;
  /** When the GitRepo was deleted, or the target lost its last cluster. `current.state` is then "removed". */
  readonly deletedMs?: number | undefined;
  /**
   * Newest first. A commit that changed nothing has no rollout. A commit that returns, or gets other content, has a second one.
   */
  readonly rollouts: readonly PastRollout[];
  /** The GitRepo's only bundle. In the history of one bundle among several, the bundle that this history is about. */
  readonly bundle?: BundleNames | undefined;
  /** Set if the GitRepo has several bundles. */
  readonly bundleCount?: number | undefined;
  /** Each of several bundles has a history of its own. Absent if they are too many. */
  readonly bundles?: readonly BundleHistory[] | undefined;
  /** Only for readers, in the history of one bundle among several: the history of the bundle's GitRepo. */
  readonly parent?: RolloutHistory | undefined;
  /** Set by a reader who shows the history that all clusters shared before each stage had its own. Never stored. */
  readonly isRetired?: true | undefined;
  /** Only for one bundle among several: one line on a problem that is not a failure yet. */
  readonly unreadyCause?: string | undefined;
  /** Only for one bundle among several. See `TargetBundle.isSkipped`. */
  readonly isSkipped?: true | undefined;
}

export interface ApplyBlock {
  readonly sinceMs: number;
  /** Fleet's error, in one line. */
  readonly cause: string;
  /** The first few apps that Fleet cannot read; empty if they are not known. */
  readonly apps: readonly string[];
  /** The oldest few of the changes that Fleet has not applied, and the number of all. */
  readonly waiting: readonly LastChange[];
  readonly waitingCount: number;
}

/**
 * The fields that a bundle's history does not share with its GitRepo's. `clusters` is absent if it is healthy on all clusters.
 */
export interface BundleHistory extends Pick<
  RolloutHistory,
  | "stamp"
  | "hasOwnValues"
  | "clusters"
  | "knownSinceMs"
  | "current"
  | "running"
  | "deletedMs"
  | "rollouts"
  | "unreadyCause"
  | "isSkipped"
> {
  readonly bundle: BundleNames;
}

/**
 * - waiting: the rollout has no outcome long after its deadline, or its Pods show a failure.
 * - degraded: a commit that had run has failed.
 * - unknown: no Notification writes the history any more, so nothing is known of the time after `current.sinceMs`.
 */
export const currentStates = ["deploying", "waiting", "deployed", "failed", "degraded", "removed", "unknown"] as const;
export type CurrentState = (typeof currentStates)[number];

/** What a team recognises a commit by, on one target. A history that an earlier version wrote has neither field. */
export interface CommitDescription {
  /**
   * The pin first, then charts, then images. A name comes twice if bundles or clusters differ. The list has only what is certain,
   * and at most the first few, so a name that is missing proves nothing. Absent if no version is known.
   */
  readonly versions?: readonly Version[] | undefined;
  /** Absent if the last change is not known. The commit's own `title` may then be about another app. */
  readonly lastChange?: LastChange | undefined;
}

/**
 * The newest pull request or push, up to a commit, that changed the target. A pull request is given by its merge commit, its title
 * and the login that opened it.
 */
export interface LastChange extends PastPush {
  /** Absent for a push. */
  readonly number?: number | undefined;
}

export interface StoredCause {
  /** One line on what fails, or what a rollout waits for; "" if nothing does. */
  readonly cause: string;
  /** Absent if an earlier version wrote the line. Read both with `splitCause`. */
  readonly causeFields?: CauseFields | undefined;
}

export const noCause: StoredCause = { cause: "", causeFields: undefined };

export interface CurrentCommit extends CommitDescription, StoredCause, Pick<DesiredContent, "groups"> {
  readonly commit: string;
  /** The first line of the commit's message. In a monorepo it may be about another app: people are shown `lastChange`. */
  readonly title: string;
  readonly state: CurrentState;
  /** When this state began. A commit that changes nothing does not move it. */
  readonly sinceMs: number;
  /** The counts when the state was written. They do not follow the progress of a rollout. */
  readonly clusters: { readonly total: number; readonly ready: number; readonly failed: number; readonly offline: number };
}

export interface RunningCommit extends CommitDescription, Pick<DesiredContent, "groups"> {
  readonly commit: string;
  readonly title: string;
  /** When the commit's content began to run on every cluster. A commit that changes nothing keeps this time. */
  readonly sinceMs: number;
}

/**
 * - deploying: no outcome yet. Only the newest rollout can have this.
 * - deployed: it ran on every cluster, and nothing went wrong.
 * - failed: it never ran on every cluster.
 * - replaced: another commit came before it had an outcome.
 * - degraded: it ran, then failed, and had not recovered when the next rollout came.
 * - recovered: it failed or degraded, and then ran without another change.
 * - rolledBack: Fleet went back to an older commit. `deployedMs` and `failure` say what had happened before.
 */
export const rolloutOutcomes = ["deploying", "deployed", "failed", "replaced", "degraded", "recovered", "rolledBack"] as const;
export type RolloutOutcome = (typeof rolloutOutcomes)[number];

export interface PastRollout extends CommitDescription {
  readonly commit: string;
  /** The first line of the commit's message, and its author. Each is "" if the git host could not be queried. */
  readonly title: string;
  readonly author: string;
  /** Set if the pull request or push that ended with `commit` did not touch the target: the rollout brings only earlier ones. */
  readonly isCommitIdle?: true | undefined;
  /** Each is "" if the server's pages are not known. */
  readonly commitUrl: string;
  readonly compareUrl: string;
  readonly outcome: RolloutOutcome;
  readonly startedMs: number;
  /** When the rollout first succeeded or failed, or was replaced. Absent while it is deploying. */
  readonly endedMs?: number | undefined;
  /** When the rollout first ran on every cluster; absent if it never did. It ran until the `deployedMs` of a newer rollout. */
  readonly deployedMs?: number | undefined;
  /**
   * Set if the GitRepo was deleted while this was the newest rollout. It equals `deployedMs` if this rollout removed the app from
   * the target. Nothing ran from then until a newer one was deployed.
   */
  readonly removedMs?: number | undefined;
  /**
   * Set if the commit was already running when the history began. The times then record when it was first seen, and it does not
   * count as a deployment.
   */
  readonly wasFound?: true | undefined;
  /** Set if this rollout is a rollback: the newer commit that it left. */
  readonly rolledBackFrom?: string | undefined;
  /** Set if the rollout failed only because of a problem that began before it. */
  readonly isHeldUp?: true | undefined;
  /** The landings whose lines the rollout changed or restored, without removing the landings. */
  readonly edits?: readonly LandingEdit[] | undefined;
  /** The rollout's last failure. It stays after a recovery. */
  readonly failure?: PastFailure | undefined;
  /**
   * The pull requests that the rollout brings. They run only if it has `deployedMs`; otherwise a later rollout lists them again.
   * So a pull request runs if the newest deployed rollout that names it lists it here, and not in `takenAway`.
   */
  readonly pullRequests: readonly PastPullRequest[];
  /** The pull requests that no longer run once this rollout is deployed. */
  readonly takenAway: readonly RemovedPullRequest[];
  /** Like `pullRequests`, for commits without a pull request, oldest first. Absent if an earlier version wrote the rollout. */
  readonly pushes?: readonly PastPush[] | undefined;
  /** The pushes that no longer run once this rollout is deployed. Absent if there are none. */
  readonly pushesTakenAway?: readonly (PastPush & Pick<RemovedPullRequest, "by" | "reason">)[] | undefined;
  /**
   * Set if the four lists above may be incomplete: the git host could not be queried, or there were too many landings. The
   * rollout may then have removed older pull requests without listing them.
   */
  readonly mayLackPullRequests?: true | undefined;
  /** Set together with `mayLackPullRequests` while the git host is still being queried. Its response completes the lists. */
  readonly pullRequestsPending?: true | undefined;
  /** What happened to the bundles. Absent if Fleet's objects did not show that. */
  readonly changes?: RolloutChanges | undefined;
}

export interface PastFailure extends StoredCause {
  readonly sinceMs: number;
  /** When the target was healthy again, with this commit or a later one. Absent until then. */
  readonly untilMs?: number | undefined;
  /** Fleet's message, with line ends. */
  readonly error: string;
  /**
   * The first few apps that Fleet's Job could not read. Their own histories do not have this rollout, because it wrote no Bundle.
   */
  readonly unreadApps?: readonly string[] | undefined;
}

export interface PastPullRequest {
  readonly number: number;
  readonly title: string;
  readonly url: string;
  readonly mergeCommit: string;
  /** The login that opened it. */
  readonly author?: string | undefined;
  /** When it was merged, by the git host's clock. Absent if that is not known. */
  readonly mergedMs?: number | undefined;
}

export interface PastPush {
  readonly commit: string;
  /** The first line of its message, and its author. Each is "" if the git host could not be queried. */
  readonly title: string;
  readonly author: string;
  /** "" if the server's pages are not known. */
  readonly url: string;
}

export interface RemovedPullRequest extends PastPullRequest {
  /**
   * rewrite: a force-push, or a switch to another branch or tag · overwrite: it failed, and a later change replaced its lines ·
   * doubt: it is not confirmed.
   */
  readonly by: "rollback" | "revert" | "rewrite" | "overwrite" | "doubt";
  /** Only with "doubt". Absent in a history from an earlier release. */
  readonly reason?: UnconfirmedReason | undefined;
}
