import { absentDestinations } from "./absent-destinations.ts";
import { Dice } from "./dice.ts";
import { isByAppWorld } from "./is-by-app-world.ts";
import { isDividedWorld } from "./is-divided-world.ts";
import { type FaultPlace, FaultPlan } from "./fault-plan.ts";
import { hasClusterNews } from "./has-cluster-news.ts";
import { maxOfflineOf, withMaxOffline } from "./max-offline.ts";
import { RepositoryTruth } from "./repository-truth.ts";
import { hasTeam } from "./has-team.ts";
import type { NotificationMaker } from "./notification-of-world.ts";
import { recommendedDestinations, simulatedNotification } from "./simulated-notification.ts";
import { shardsOf } from "./shards-of.ts";
import { type ReplicaSetting, skewMaxMs } from "./simulated-replica.ts";
import { stagedRollout } from "./staged-rollout.ts";
import { worldScale } from "./world-scale.ts";

/** Which GitRepo of the world deploys which repository. */
export interface GitRepoOfWorld {
  readonly name: string;
  repository: RepositoryTruth;
  /** The GitRepo's previous repositories; absent if there are none. */
  formerly?: readonly RepositoryTruth[];
  isThere: boolean;
  /** The intervals in which the GitRepo was deleted, oldest first. `toMs` is Infinity until it is recreated. */
  readonly absences: { readonly fromMs: number; toMs: number }[];
  branch: string;
  /** The intervals in which the GitRepo was paused, oldest first. `toMs` is Infinity during a pause. Absent if never paused. */
  pauses?: { readonly fromMs: number; toMs: number }[];
  /** True while an annotation mutes the GitRepo; absent if it was never muted. */
  isMuted?: boolean;
  /** When the GitRepo was last created. If absent, it counts as older than the product's start. */
  addedMs?: number;
  /** A commit or a tag; "" if it follows its branch. */
  revision: string;
  /** When the GitRepo began to follow its current branch or revision. */
  movedMs: number;
}

/** The probability that a watch is cut at a change, and the longest duration of a cut. */
export interface WatchCuts {
  readonly rate: number;
  readonly mostMs: number;
}

/** The initial state of a world. */
export interface WorldSetting {
  readonly faults: FaultPlan;
  readonly cuts: WatchCuts;
  readonly repositories: readonly RepositoryTruth[];
  readonly gitRepos: readonly GitRepoOfWorld[];
  readonly clusters: readonly string[];
  /** The targets that the clusters are put into, in turn. Default: prod, dev. */
  readonly stageOrder?: readonly string[];
  /** Fleet's polling interval: the default of 15 s, or the longest that still confirms a commit (confirmingPollMaxMs). */
  readonly pollingIntervalMs: number;
  /** The fraction of intervals with an extra poll to which the git server does not respond. */
  readonly failedPolls: number;
  /** A destination receives bundle events, `GitRepoAdded` and `GitRepoRemoved`. */
  readonly hasNews: boolean;
  /** A destination receives `ClusterOffline` and `ClusterOnline`. */
  readonly hasClusterNews: boolean;
  /** The Notification also has check runs, deployments and repository dispatches. */
  readonly marksMore: boolean;
  /** The Notification has targets, and clusters join, leave and move between them. */
  readonly isDivided: boolean;
  /** The GitRepos of a repository also share a group status. */
  readonly isGrouped: boolean;
  /** The Notification has the README's settings, so its status is about the apps that a commit changed. */
  readonly isByApp: boolean;
  /** A second Notification selects some GitRepos. */
  readonly hasTeam: boolean;
  readonly notification: NotificationMaker;
  /** Destinations that the Notification does not have at first. */
  readonly absent: readonly string[];
  /** The names of the shards; usually only "". */
  readonly shards: readonly string[];
  /** Empty for a single process without an election. */
  readonly replicas: readonly ReplicaSetting[];
}

const cutMaxMs = 20_000;
/**
 * The time until an unhealthy bundle is reported (fleet-timings.ts, agentNotices and agentReport). A watch that is cut for longer
 * than the rest of the settle time hides the report until the settle time is over (docs/guarantees.md).
 */
const seenLateMs = 6_000;

export function randomSetting(seed: number, isByApp = isByAppWorld(seed)): WorldSetting {
  const dice = new Dice(seed);
  const shape = dice.fork("shape");
  const faults = new FaultPlan(dice.fork("faults"), randomRates(dice.fork("rates")));
  const scale = worldScale(seed);
  const settleMs = dice.fork("settle").pick([8_000, 15_000, 15_000, 30_000]);
  const cuts = { rate: shape.pick([0, 0.005, 0.02]), mostMs: Math.min(cutMaxMs, settleMs - seenLateMs) };
  const isDivided = isDividedWorld(seed);
  const isGrouped = !isDivided && shardsOf(seed).length === 1 && dice.fork("group").chance(0.2);
  const repositories = Array.from({ length: scale.repositories }, (_, index) => new RepositoryTruth(`repo${index}`));
  const gitRepos = Array.from({ length: scale.gitRepos }, (_, index) => ({
    name: `shop${index}`,
    repository: isGrouped ? firstOf(repositories) : shape.pick(repositories),
    isThere: false,
    absences: [],
    branch: "main",
    revision: "",
    movedMs: -Infinity,
  }));
  const clusters = Array.from({ length: scale.clusters }, (_, index) => `c${index + 1}`);
  const replicas = isElectedWorld(seed) ? randomReplicas(dice.fork("clocks")) : [];
  const hasNews = !isDivided && dice.fork("news").chance(0.3);
  const marksMore = dice.fork("marks").chance(0.25);
  const kind = { hasNews, hasClusterNews: hasClusterNews(seed), marksMore, isDivided, isGrouped, isByApp };
  const notification = simulatedNotification(dice.fork("notification"), { ...kind, settleMs });
  return {
    faults,
    cuts,
    repositories,
    gitRepos,
    clusters,
    // Automatic partitions follow the order of the cluster names. With this order, one partition can contain a whole target.
    ...(stagedRollout(seed) !== undefined && { stageOrder: ["dev", "dev", "prod", "prod"] }),
    // Fleet's default is 15 s. If all worlds used it, evaluating the polls would take a tenth of the run time.
    pollingIntervalMs: dice.fork("polling").pick([15_000, 60_000, 60_000, 60_000]),
    failedPolls: dice.fork("failed polls").pick([0, 0.8]),
    ...kind,
    hasTeam: hasTeam(seed),
    notification: withMaxOffline(notification, maxOfflineOf(seed)),
    absent: absentDestinations(seed).filter((name) => !isByApp || recommendedDestinations.every((it) => it.name !== name)),
    replicas,
    shards: shardsOf(seed),
  };
}

function firstOf<T>(list: readonly T[]): T {
  const [first] = list;
  if (first === undefined) throw new Error("a world has a repository");
  return first;
}

/** True if the world has two replicas with leader election. */
export function isElectedWorld(seed: number): boolean {
  return shardsOf(seed).length === 1 && new Dice(seed).fork("replicas").chance(0.15);
}

/** Two replicas whose clocks are up to 20 s apart. */
function randomReplicas(dice: Dice): readonly ReplicaSetting[] {
  return ["a", "b"].map((name) => ({ name, skewMs: dice.between(-skewMaxMs, skewMaxMs) }));
}

/** Each injection point has its own fault rate, so a world may have no faults, many at one point, or many everywhere. */
function randomRates(dice: Dice): Readonly<Record<FaultPlace, number>> {
  const rate = () => dice.pick([0, 0.02, 0.1, 0.3]);
  const rates = { save: rate(), ask: rate(), read: rate(), write: rate(), hook: rate(), lease: dice.pick([0, 0.02, 0.1]) };
  return { ...rates, list: rates.save };
}
