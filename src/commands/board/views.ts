import type { AppVersion } from "../../core/app/version.ts";
import type { HistoryStage, StageState } from "../../core/history/queries/apps.ts";
import type { StageMetrics } from "../../core/history/queries/stage-metrics.ts";
import type { StageGap } from "../../core/history/queries/stage-gaps.ts";
import type {
  CurrentCommit,
  PastFailure,
  PastRollout,
  RolloutHistory,
  RolloutOutcome,
  RunningCommit,
} from "../../core/history/rollout-history.ts";
import type { ExplanationByCluster } from "../explain/explanation-by-cluster.ts";
import type { WriterStatus } from "../history-writers.ts";
import type { BoardAddress } from "./address.ts";
import type { PendingChange } from "../../core/history/queries/what-runs.ts";
import type { BlockedGitRepo } from "../../core/history/queries/blocks.ts";

/** The response of `view.json`. A view holds only what it shows, because all histories together are many megabytes. */
export interface ViewResponse {
  /** The namespace that the board reads, as display text. */
  readonly scope: string;
  /** Why the view is missing or not current, with the remedy; "" if it is current. */
  readonly problem: string;
  /** With a problem: when the cluster last responded. */
  readonly lastHeardMs?: number;
  /** Whether `run` still writes the histories. Absent with a problem. */
  readonly writers?: WriterStatus;
  /** null before the histories were read. */
  readonly view: PageView | null;
}

export type PageView = BoardView | AppView | RolloutView | EmptyView;

export interface BoardView {
  readonly kind: "board";
  /** One page of the apps that match the filter. */
  readonly apps: readonly ListedApp[];
  readonly page: number;
  readonly pages: number;
  /** How many apps match, by their worst state. Unhealthy states come first. */
  readonly counts: readonly { readonly state: StageState; readonly count: number }[];
  /** The first few hundred clusters, to choose one from. */
  readonly clusters: readonly string[];
  /** The namespaces of all apps, to choose one from. */
  readonly namespaces: readonly string[];
  /** With a cluster: the number of other stages that it may belong to, because their history does not list all their clusters. */
  readonly unlistedCount: number;
  /** The GitRepos of the matching apps to which Fleet cannot apply commits. Absent if there are none. */
  readonly blocks?: readonly BlockedGitRepo[];
  /** Warnings about matching apps that are "deployed", each with the first few names of the affected apps. */
  readonly caveats?: readonly { readonly text: string; readonly apps: string }[];
}

export interface ListedApp {
  /** Set if another app has the same name: see `describeAppOrigins`. */
  readonly origin?: string | undefined;
  readonly namespace: string;
  readonly name: string;
  readonly stages: readonly StageView[];
  /** Set for a healthy bundle that has only CRDs or configuration. These come last. */
  readonly isFolded?: true;
  /** Set for a healthy app that changed in the last 24 hours. These come before the other healthy ones. */
  readonly hasChangedToday?: true;
}

/** A stage as it is now. */
export interface StageView
  extends
    Pick<RolloutHistory, "target" | "gate">,
    Pick<HistoryStage, "name" | "state" | "present" | "problem" | "unseenSinceMs"> {
  /** The titles are those of the stage's last change. The stored counts are omitted, because they are not current. */
  readonly current: Omit<CurrentCommit, "clusters">;
  readonly running?: RunningCommit | undefined;
  /** Set while `current` has not reached every cluster. */
  readonly pending?: PendingChange | undefined;
  /** Only on the front page: the app's version in `current`, with its owner. Absent if none is known. */
  readonly ownVersion?: AppVersion | undefined;
  /** Only on the front page: set if the stage has not changed since the history began. */
  readonly isAsFirstSeen?: true | undefined;
  /**
   * For an unhealthy bundle: the commit of its own last rollout. `current.commit` may be a later commit that changed another
   * bundle.
   */
  readonly troubledCommit?: string | undefined;
  /** Set if `name` is that of the stage's only cluster. */
  readonly isCluster?: true | undefined;
  /** Only on the front page: those of its clusters that name some stage on that page. Absent if there are none. */
  readonly clusters?: readonly string[] | undefined;
  /** Set if `name` is the placeholder "all clusters". */
  readonly isUnnamed?: true | undefined;
  /** Set if the cause names fields that differ from git, for which the rollout's page has a remedy. */
  readonly hasRemedy?: true | undefined;
  /** A one-line note on clusters that differ from the rest. */
  readonly remark?: string | undefined;
  /** The number of clusters that a success did not wait for. Absent if there are none. */
  readonly leftOutCount?: number | undefined;
  /** The number of clusters that have missed their check-ins. Absent if none is known. */
  readonly silentCount?: number | undefined;
  /** NAMESPACE/GITREPO. */
  readonly app: string;
  /** See `BoardAddress.bundle`. */
  readonly bundle?: string | undefined;
  /**
   * What the previous stage runs and this one does not: the newest few of `count`. Absent if the stage is known to be up to date.
   */
  readonly lacks?: Omit<StageGap, "from" | "to"> & { readonly from: string; readonly count: number };
}

/** The top of a page: apps, grouped by their cause. */
export interface PageSummary {
  readonly groups: readonly PageSummaryGroup[];
  /** The number of apps in the omitted groups. */
  readonly moreCount: number;
}

export interface PageSummaryGroup {
  /** The first few of `count`. */
  readonly apps: readonly PageSummaryApp[];
  readonly count: number;
  /** "" for the apps that have none. */
  readonly cause: string;
  /** The error of each of its apps in one line, as Fleet or the Pods give it. */
  readonly errorLines: readonly string[];
  /** Fleet's full messages; "" if they are unknown. */
  readonly error: string;
}

/** An app in the stages in which it looks the same. */
export interface PageSummaryApp {
  readonly name: string;
  readonly address: BoardAddress;
  readonly state: StageState | ListedRollout["outcome"];
  /** Unnamed stages are omitted. */
  readonly stages: readonly string[];
  /** Set if the state is the current one. */
  readonly sinceMs?: number | undefined;
  readonly before?: AppVersion | undefined;
  readonly version?: AppVersion | undefined;
  /** Set if the change did not modify `version`, so that `state` does not describe the version. */
  readonly keepsVersion?: true | undefined;
  /** The parts of its cause that the group's cause does not have, such as its resource and its clusters. */
  readonly detail: string;
  /** Set on a rollout's page for an app that the rollout did not change. */
  readonly isUnchanged?: true;
}

export interface AppView {
  readonly kind: "app";
  readonly namespace: string;
  readonly name: string;
  /** Repository URLs, or the charts of HelmOps. */
  readonly repos: readonly string[];
  /** Where the timeline begins. It ends now. */
  readonly fromMs: number;
  /** The summary at the top of the page: the current problems. */
  readonly lead: PageSummary;
  readonly stages: readonly AppStage[];
}

export interface AppStage extends StageView, Pick<RolloutHistory, "branch" | "knownSinceMs"> {
  readonly figures: StageMetrics;
  /** Those that began in the period, newest first. */
  readonly rollouts: readonly ListedRollout[];
  /** Older ones that reach into the period. */
  readonly before: readonly ListedRollout[];
}

export interface ListedRollout extends Omit<
  PastRollout,
  | "commitUrl"
  | "compareUrl"
  | "failure"
  | "pullRequests"
  | "takenAway"
  | "pushes"
  | "pushesTakenAway"
  | "changes"
  | "lastChange"
  | "outcome"
> {
  readonly outcome: RolloutOutcome | "heldUp";
  readonly address: BoardAddress;
  readonly failure?: Omit<PastFailure, "error"> | undefined;
}

export interface RolloutView {
  readonly kind: "rollout";
  readonly appName: string;
  readonly stage: StageView;
  /** The summary at the top of the page: the apps that the rollout changed, and then the other apps that have a problem. */
  readonly lead: PageSummary;
  /** The names of the apps that the page may mention, by their Bundles. */
  readonly appNames: Readonly<Record<string, string>>;
  /** The requested commit. It differs from the rollout's if it was deployed with a later commit. */
  readonly commit: string;
  /** null for Fleet's current commit if that has changed nothing. */
  readonly rollout: PastRollout | null;
  /** The rollout's outcome, or without a rollout the stage's state. */
  readonly outcome: PageSummaryApp["state"];
  /** When another rollout replaced it on every cluster, or the GitRepo was deleted. */
  readonly ranUntilMs?: number | undefined;
  /** True if Fleet's objects describe this rollout. */
  readonly isCurrent: boolean;
  readonly older?: BoardAddress | undefined;
  readonly newer?: BoardAddress | undefined;
}

/** Shown if there is no data. The text explains what to do. */
export interface EmptyView {
  readonly kind: "nothing";
  readonly title: string;
  readonly text: string;
  readonly link?: { readonly text: string; readonly address: BoardAddress };
  /** What an ambiguous address can mean. */
  readonly choices?: readonly NonNullable<EmptyView["link"]>[];
}

/** The response of `clusters.json`: the verdict of `explain`, or why there is none. */
export type ClustersResponse = { readonly problem: string } | ExplanationByCluster;
