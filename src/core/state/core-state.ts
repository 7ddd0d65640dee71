import type { WorkloadAccess } from "../workloads/access.ts";
import { WorkloadReads } from "../workloads/workload-reads.ts";
import { TargetMatcher } from "./target-matcher.ts";
import { type ClusterWatch, newClusterWatch } from "./cluster-watch.ts";
import { type DeliveryState, newDeliveryState } from "../delivery/stream/state.ts";
import { RepositoryGroups } from "../group/repository-groups.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { Inventory } from "../fleet/inventory.ts";
import type { GitRepoReference } from "../fleet/record.ts";
import { GitRepoIndex } from "./git-repo-index.ts";
import { type Handover, newHandover } from "../shards/handover.ts";
import { TenantGitCaches } from "../git/tenant-git-caches.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import type { RepositoryPolicy } from "../notification/resolving/repository-policy.ts";
import { type NotificationSet, newNotificationSet } from "./notification-set.ts";
import type { RolloutMemory } from "../verdict/tracking/memory.ts";
import { References } from "./references.ts";
import type { ReportedBundles } from "./reported-bundles.ts";
import { WakeTimers } from "../delivery/stream/wake-timers.ts";
import { type WatchCoverage, newWatchCoverage } from "./watched.ts";
import type { FailingApp } from "../app/failing-apps.ts";
import type { ProductionByBundle } from "../app/stage-guesses.ts";
import type { GitRepoNames, NamingInput } from "../app/name.ts";
import type { IsOwnHost } from "../destination/account.ts";
import type { HostUrls } from "../destination/host.ts";
import { gitHubComUrls } from "../destination/hosts/github-urls.ts";
import { StageResolverCache } from "./stage-resolver-cache.ts";
import type { StageResolver } from "./stage-resolver.ts";
import type { TargetSet } from "../notification/rule.ts";
import { Losses } from "./losses.ts";
import type { NotificationReport } from "./core-effect.ts";
import { SecretChecks } from "./secret-checks.ts";

/** The names of a GitRepo's apps, with the inputs that they were computed from (app-names.ts). */
export interface CachedAppNames {
  readonly names: GitRepoNames;
  readonly input: NamingInput;
  /** The number of the GitRepo's BundleDeployments. Set only if a name depends on their clusters. */
  readonly deploymentCount: number | undefined;
  /** Set only if a name depends on it. */
  readonly production: ProductionByBundle | undefined;
}

/** The whole state of the core. Only `step` and the functions that it calls mutate it. */
export interface CoreState {
  readonly inventory: Inventory;
  /** The memory of each GitRepo's current rollout, by uid. */
  readonly memories: Map<string, RolloutMemory>;
  readonly gitRepos: GitRepoIndex;
  /**
   * The GitRepos of other shards, because their gates reserve status contexts in this shard too. A GitRepo that moves to this
   * shard stays in the index until its streams are taken over.
   */
  readonly gitReposElsewhere: GitRepoIndex;
  /** By GitRepo uid. */
  readonly appNames: Map<string, CachedAppNames>;
  readonly notifications: NotificationSet;
  readonly repositoryPolicy: RepositoryPolicy;
  readonly isOwnHost: IsOwnHost;
  /** The GitHub in Signalman's settings, for links to its pages. */
  readonly ownHostUrls: HostUrls;
  /** `SIGNALMAN_BOARD_URL`; "" by default. */
  readonly boardUrl: string;
  /** `SIGNALMAN_NAME`; "" by default. */
  readonly installation: string;
  /** True if git history can be read from the host without a Notification's account. In a replay, that holds for every host. */
  readonly canQueryGitHost: (host: string) => boolean;
  readonly losses: Losses;
  readonly targetMatcher: TargetMatcher;
  /** Read it with `getStageResolver`. */
  readonly stageResolvers: StageResolverCache;
  /** The stages that have a history, as text, by GitRepo uid. If they change, a stream may have lost its rule. */
  readonly historyStages: Map<string, string>;
  /** By GitRepo uid, then by rule. */
  readonly reportedBundles: Map<string, Map<string, ReportedBundles>>;
  readonly clusterWatch: ClusterWatch;
  /** The cached git history. Read it only with `getGitCache`, which checks the reader's grant. */
  readonly gitCaches: TenantGitCaches;
  readonly references: References;
  /** undefined unless the operator allows reading workloads. */
  readonly workloads: WorkloadReads | undefined;
  /** The series of the gauge of failing apps, by GitRepo uid. undefined unless the operator has turned the gauge on. */
  readonly failingApps: Map<string, readonly FailingApp[]> | undefined;
  /** undefined where there are no Secrets and no real fleet to compare the Notifications with, as in a replay. */
  readonly preflight: Preflight | undefined;
  readonly delivery: DeliveryState;
  readonly handover: Handover;
  /** Uids of the GitRepos still to be evaluated. The same set as in `delivery`, where it delays their messages. */
  readonly toEvaluate: Set<string>;
  /**
   * When to evaluate a GitRepo even if nothing changes. A key is its uid, or comes from `getRelabellingKey`
   * (reconcile/debounce.ts).
   */
  readonly wakes: WakeTimers;
  readonly watched: WatchCoverage;
  /** The verdicts on grouped GitRepos. `toEvaluate` and `wakes` contain the uids of groups as well as those of GitRepos. */
  readonly repositoryGroups: RepositoryGroups;
  /** When a GitRepo was last evaluated, by uid. */
  readonly evaluatedMs: Map<string, number>;
  isSynced: boolean;
  /** False if HelmOps cannot be read here: then it is unknown which of them are deleted. */
  canReadHelmOps: boolean;
  /** The GitRepos whose streams may have lost their rule or their GitRepo. `orphanStreams` checks them in this step. */
  readonly toCheckForOrphans: GitRepoReference[];
  /** True if every stream must be checked: at the start, and after a Notification has changed or a write has conflicted. */
  checksAllForOrphans: boolean;
  /** The earliest time of the next report on Notifications, which is made only if `isReportDue`. */
  reportAtMs: number;
  isReportDue: boolean;
  readonly waits: Waits;
}

/** The state of core/active-rules/preflight. */
export interface Preflight {
  readonly secrets: SecretChecks;
  /** The result of the last check, by the key of the Notification. A Notification without a failure is absent. */
  failures: ReadonlyMap<string, PreflightResult>;
}

export interface PreflightFailure extends NonNullable<NotificationReport["failing"]> {
  /** The errors with which the messages will be parked. */
  readonly reasons: ReadonlySet<string>;
}

/** unchecked: a Secret was not read yet, so the status must not claim that the Notification delivers. */
export type PreflightResult = PreflightFailure | "unchecked";

/** The state of core/active-rules/stuck-reports.ts about the reports that are waiting. */
interface Waits {
  /** When each stream began to wait, by stream key and repository. */
  sinceMs: Map<string, number>;
  /** When the next waiting report will count as stuck; Infinity if none will. */
  dueMs: number;
  /** The last error of a git query, by tenant ("" for the shared `GitCache`) and repository. */
  readonly gitErrors: Map<string, string>;
}

/** `repositoryPolicy` is checked for every GitRepo before anything is written for it on a git host. */
export function newCoreState({
  shard,
  repositoryPolicy,
  installation = "",
  isOwnHost = () => true,
  ownHostUrls = gitHubComUrls,
  boardUrl = "",
  canQueryGitHost = () => true,
  workloadAccess,
  exportsApps = false,
  runsPreflight = false,
}: Pick<CoreState, "repositoryPolicy"> &
  Partial<Pick<CoreState, "installation" | "isOwnHost" | "ownHostUrls" | "boardUrl" | "canQueryGitHost">> & {
    readonly shard: string;
    readonly workloadAccess?: WorkloadAccess | undefined;
    readonly exportsApps?: boolean;
    readonly runsPreflight?: boolean;
  }): CoreState {
  const delivery = newDeliveryState(shard);
  const inventory = new Inventory();
  return {
    inventory,
    memories: new Map(),
    gitRepos: new GitRepoIndex(),
    gitReposElsewhere: new GitRepoIndex(),
    appNames: new Map(),
    notifications: newNotificationSet(),
    repositoryPolicy,
    isOwnHost,
    ownHostUrls,
    boardUrl,
    installation,
    canQueryGitHost,
    losses: new Losses(inventory),
    targetMatcher: new TargetMatcher(),
    stageResolvers: new StageResolverCache(inventory),
    historyStages: new Map(),
    reportedBundles: new Map(),
    clusterWatch: newClusterWatch(),
    gitCaches: new TenantGitCaches(),
    references: new References(),
    workloads: workloadAccess && new WorkloadReads(workloadAccess),
    failingApps: exportsApps ? new Map() : undefined,
    preflight: runsPreflight ? { secrets: new SecretChecks(), failures: new Map() } : undefined,
    delivery,
    handover: newHandover(),
    toEvaluate: delivery.toEvaluate,
    wakes: new WakeTimers(),
    watched: newWatchCoverage(),
    repositoryGroups: new RepositoryGroups(),
    evaluatedMs: new Map(),
    isSynced: false,
    canReadHelmOps: true,
    toCheckForOrphans: [],
    checksAllForOrphans: false,
    reportAtMs: 0,
    isReportDue: false,
    waits: { sinceMs: new Map(), dueMs: Infinity, gitErrors: new Map() },
  };
}

/** The stages of a GitRepo under these targets. The view's GitRepo must include the app names (`addAppNames`). */
export function getStageResolver(
  { stageResolvers, notifications }: CoreState,
  view: GitRepoView,
  targets: TargetSet,
): StageResolver {
  return stageResolvers.get({ view, targets, sources: () => notifications.resolution.getStageSources(view.gitRepo) });
}

/**
 * Records that the GitRepo's rules or group may have changed. Other GitRepos of its repository may then gain or lose a context.
 */
export function recheckRules({ toCheckForOrphans, notifications }: CoreState, gitRepo: GitRepoReference): void {
  toCheckForOrphans.push(gitRepo);
  notifications.contextOwners.delete(parseRepositoryKey(gitRepo.repo));
}

/** This is short because the author of a Notification is watching, but enough to batch changes. */
const reportSoonMs = 500;

/** Brings the next report on Notifications forward, after a Notification or one of its Secrets has changed. */
export function scheduleStatusReport(state: CoreState, now: number, afterMs = reportSoonMs): void {
  state.isReportDue = true;
  state.reportAtMs = Math.min(state.reportAtMs, now + afterMs);
}
