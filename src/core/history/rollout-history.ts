import type { StageLabels } from "../app/labels.ts";
import type { AppName } from "../fleet/record.ts";
import type { Version } from "../fleet/version.ts";
import type { BundleNames, Content, Edit } from "../message/history/bundles-report.ts";
import type { GateTime } from "../message/history/for-history.ts";
import type { PlacedCluster } from "../message/history/placement.ts";
import type { Changes } from "../verdict/bundles/bundle-changes.ts";

export type { GateTime, PlacedCluster, StageLabels, Version };

/** What is known of one GitRepo on one target. Times are milliseconds since 1970. All texts and URLs are untrusted. */
export interface RolloutHistory extends Pick<Content, "stamp" | "hasOwnValues"> {
  readonly namespace: string;
  /**
   * The name of the GitRepo, not that of the Kubernetes object. A HelmOp is `helmop/NAME`: its `repo` is the chart, its `branch`
   * the version or range that it asks for, and each `commit` a version of the chart.
   */
  readonly gitRepo: string;
  /** "" for the unnamed target. */
  readonly target: string;
  /** The target's place among those of its Notification, from 0. The unnamed target is last. */
  readonly targetIndex: number;
  /** `spec.repo`, without credentials. */
  readonly repo: string;
  /** The branch that the GitRepo follows, or the revision that it is pinned to. */
  readonly branch: string;
  /** Set if `branch` is a revision. */
  readonly isPinned?: true | undefined;
  readonly labels?: StageLabels | undefined;
  /** What the GitRepo is called, taken as one app. Absent if an earlier version wrote the history: readers then guess. */
  readonly app?: AppName | undefined;
  /** The first 2,000 of the target's clusters. Absent if an earlier version wrote the history. */
  readonly clusters?: readonly PlacedCluster[] | undefined;
  /** Only for readers: NAMESPACE/NAME of the Lease of the process that writes it. Absent if an earlier version wrote it. */
  readonly lease?: string | undefined;
  /** The folders that the GitRepo reads; absent for the whole repository. GitRepos of the same folders can be stages of one app. */
  readonly paths?: readonly string[] | undefined;
  /** Set for a tenant that has a grant for the repository. Without it, a tenant's history is no stage of another namespace's app. */
  readonly isGranted?: true | undefined;
  /** Nothing is known of the time before this. It moves forwards when old rollouts are dropped. */
  readonly knownSinceMs: number;
  /** Fleet's current commit, even if it changed nothing. */
  readonly current: CurrentCommit;
  /** The last commit that ran on every cluster, even if it changed nothing. Absent if none is known, or the GitRepo is gone. */
  readonly running?: RunningCommit | undefined;
  /** The target's settle time, if it is longer than the default. */
  readonly settleMs?: number | undefined;
  /** Absent if the target has no gate. */
  readonly gate?: GateTime | undefined;
  /** When the GitRepo was deleted, or the target lost its last cluster. `current.state` is then "removed". */
  readonly deletedMs?: number | undefined;
  /** Newest first. A commit that changed nothing has no entry. One that comes back, or gets other content, has a second one. */
  readonly rollouts: readonly PastRollout[];
  /** The GitRepo's only bundle. With `whole`, the one that this history is about. */
  readonly bundle?: BundleNames | undefined;
  /** Set if the GitRepo has several bundles. */
  readonly bundleCount?: number | undefined;
  /** Each of several bundles has a history of its own. Absent if they are too many. */
  readonly bundles?: readonly BundleHistory[] | undefined;
  /** Only for readers, in the history of one bundle among several: that of its GitRepo. */
  readonly whole?: RolloutHistory | undefined;
  /** Only for one bundle among several: one line on a problem that is no failure yet. */
  readonly unreadyCause?: string | undefined;
  /** Only for one bundle among several. See `TargetBundle.isSkipped`. */
  readonly isSkipped?: true | undefined;
}

/** What a bundle's history does not share with its GitRepo's. `clusters` is absent if it runs well on all of them. */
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
 * "waiting" is a rollout that has no outcome long after its deadline, or whose Pods show a fault. "degraded" is a failure of a commit that had run. "unknown"
 * means that no Notification keeps the history any more: nothing is known of the time after `current.sinceMs`.
 */
export const currentStates = ["deploying", "waiting", "deployed", "failed", "degraded", "removed", "unknown"] as const;
export type CurrentState = (typeof currentStates)[number];

/** What a team recognises a commit by, on one target. A history that an earlier version wrote has neither field. */
export interface Recognised {
  /**
   * The pin first, then charts, then images. A name comes twice if bundles or clusters differ. The list has only what is certain,
   * and at most the first few, so a name that is missing proves nothing. Absent if no version is known.
   */
  readonly versions?: readonly Version[] | undefined;
  /** Absent if that is not known. The commit's own `title` may then be that of another app's change. */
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

export interface CurrentCommit extends Recognised, Pick<Content, "groups"> {
  readonly commit: string;
  /** The first line of the commit's message. In a monorepo it may be about another app: people are shown `lastChange`. */
  readonly title: string;
  readonly state: CurrentState;
  /** When this state began. A commit that changes nothing does not move it. */
  readonly sinceMs: number;
  /** The counts when the state was written. They do not follow the progress of a rollout. */
  readonly clusters: { readonly total: number; readonly ready: number; readonly failed: number; readonly offline: number };
  /** One line on what fails, or what the rollout waits for; "" if nothing does. */
  readonly cause: string;
}

export interface RunningCommit extends Recognised, Pick<Content, "groups"> {
  readonly commit: string;
  readonly title: string;
  /** When its content began to run on every cluster. A commit that changes nothing does not move it. */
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
export const outcomes = ["deploying", "deployed", "failed", "replaced", "degraded", "recovered", "rolledBack"] as const;
export type RolloutOutcome = (typeof outcomes)[number];

export interface PastRollout extends Recognised {
  readonly commit: string;
  /** The first line of the commit's message, and its author. Each is "" if the git host could not be asked. */
  readonly title: string;
  readonly author: string;
  /** Set if the pull request or push that ended with `commit` did not touch the target: the rollout brings only earlier ones. */
  readonly isCommitIdle?: true | undefined;
  /** Each is "" if the server's pages are not known. */
  readonly commitUrl: string;
  readonly compareUrl: string;
  readonly outcome: RolloutOutcome;
  readonly startedMs: number;
  /** When it first succeeded or failed, or was replaced. Absent while it is deploying. */
  readonly endedMs?: number | undefined;
  /** When it first ran on every cluster. Absent if it never did. It ran until the `deployedMs` of a newer rollout. */
  readonly deployedMs?: number | undefined;
  /**
   * Set if the GitRepo was deleted while this was the newest rollout. It equals `deployedMs` if this rollout took the app off the
   * target. Nothing ran from then until a newer one was deployed.
   */
  readonly removedMs?: number | undefined;
  /** Set if it was running already when the history began. Its times are then those of that first look, and it is no deployment. */
  readonly wasFound?: true | undefined;
  /** Set if this rollout is a rollback: the newer commit that it left. */
  readonly rolledBackFrom?: string | undefined;
  /** Set if it failed only for trouble that was there before it. */
  readonly isHeldUp?: true | undefined;
  /** The landings whose lines it changed or restored, without taking them away. */
  readonly edits?: readonly Edit[] | undefined;
  /** Its last failure. It stays after a recovery. */
  readonly failure?: PastFailure | undefined;
  /**
   * The pull requests that it brings. They run only if it has `deployedMs`; otherwise a later rollout lists them again. So a pull
   * request runs if the newest deployed rollout that names it has it here, and not in `takenAway`.
   */
  readonly pullRequests: readonly PastPullRequest[];
  /** The pull requests that no longer run once this rollout is deployed. */
  readonly takenAway: readonly TakenAway[];
  /** The commits without a pull request that it brings, oldest first, by the rule of `pullRequests`. Absent if an earlier version wrote it. */
  readonly pushes?: readonly PastPush[] | undefined;
  /** The pushes that no longer run once this rollout is deployed. Absent if there are none. */
  readonly pushesTakenAway?: readonly (PastPush & Pick<TakenAway, "by">)[] | undefined;
  /** Set if any of these lists may lack some: the git host could not be asked, or there were too many. Older ones may then be gone. */
  readonly mayLackPullRequests?: true | undefined;
  /** Set beside `mayLackPullRequests` while the git host is still being asked. Its answer completes the lists. */
  readonly pullRequestsPending?: true | undefined;
  /** Absent if Fleet's objects did not show them. */
  readonly changes?: Changes | undefined;
}

export interface PastFailure {
  readonly sinceMs: number;
  /** When the target ran well again, with this commit or a later one. Absent until then. */
  readonly untilMs?: number | undefined;
  /** One line. */
  readonly cause: string;
  /** Fleet's message, with line ends. */
  readonly error: string;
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
  /** The first line of its message, and its author. Each is "" if the git host could not be asked. */
  readonly title: string;
  readonly author: string;
  /** "" if the server's pages are not known. */
  readonly url: string;
}

export interface TakenAway extends PastPullRequest {
  /**
   * rewrite: a force-push, or a switch to another branch or tag · overwrite: it failed, and a later change replaced its lines ·
   * doubt: a later change may have removed it, or switched it off.
   */
  readonly by: "rollback" | "revert" | "rewrite" | "overwrite" | "doubt";
}
