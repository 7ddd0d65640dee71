import { VirtualClock } from "../../src/clock/virtual-clock.ts";
import type { CoreInput } from "../../src/core/step.ts";
import { Fleet } from "../world/fleet.ts";
import { CheckinTimeline } from "./checkin-timeline.ts";
import { Dice } from "./dice.ts";
import type { FaultPlan } from "./fault-plan.ts";
import { Ledger } from "./ledger.ts";
import { QuestionTimeline } from "./question-timeline.ts";
import { gitOf, type RepositoryTruth } from "./repository-truth.ts";
import type { Seams } from "./seams.ts";
import { NotificationOfWorld, type Rewriting } from "./notification-of-world.ts";
import { SimulatedAccess } from "./simulated-access.ts";
import type { Given } from "./shards-of.ts";
import { SimulatedGitHub } from "./simulated-github.ts";
import { labelsOf, namespace, notificationName } from "./simulated-notification.ts";
import { SimulatedLease } from "./simulated-lease.ts";
import { skewMaxMs } from "./simulated-replica.ts";
import { SimulatedShard } from "./simulated-shard.ts";
import { simulatedTeam, teamName } from "./simulated-team.ts";
import { StoredDeliveries } from "./stored-deliveries.ts";
import { TruthTimeline } from "./truth-timeline.ts";
import { WantedTimeline } from "./wanted-timeline.ts";
import { WatchedObjects } from "./watched-objects.ts";
import { type GitRepoOfWorld, randomSetting, type WorldSetting } from "./world-setting.ts";
import { worldTimings } from "./world-timings.ts";

export const startMs = Date.UTC(2026, 10, 23, 12);
/** The limit of engine turns at one instant. Pending work normally ends within a few dozen. */
const turnsAtOnceMax = 1_000;

/**
 * One world: Fleet and its clusters, repositories, GitHub, receivers, the Kubernetes store, and the product in a process that
 * dies and restarts. The seed determines everything. `perform` (perform.ts) runs acts, and `advance` lets time pass.
 */
export class SimulatedWorld {
  readonly clock = new VirtualClock(startMs);
  /** The engines' turns that must run before time may pass. */
  #turns: (() => void)[] = [];
  readonly ledger = new Ledger();
  readonly gitHub = new SimulatedGitHub((name, sha) =>
    this.repositories.some((it) => it.name === name && it.isKnown(sha, this.nowMs)),
  );
  readonly access = new SimulatedAccess();
  readonly deliveries = new StoredDeliveries();
  readonly truth = new TruthTimeline();
  readonly wanted = new WantedTimeline();
  readonly questions = new QuestionTimeline();
  /** Recorded only in worlds with cluster events. */
  readonly checkins = new CheckinTimeline();
  readonly faults: FaultPlan;
  readonly objects: WatchedObjects;
  readonly fleet: Fleet;
  readonly repositories: readonly RepositoryTruth[];
  readonly gitRepos: readonly GitRepoOfWorld[];
  readonly seams: Seams;
  readonly pollingIntervalMs: number;
  readonly hasNews: boolean;
  readonly hasClusterNews: boolean;
  readonly marksMore: boolean;
  readonly isDivided: boolean;
  readonly isGrouped: boolean;
  readonly isByApp: boolean;
  /** Each cluster's target, if the Notification has targets. */
  readonly stages = new Map<string, string>();
  /** The Notification that selects every GitRepo. */
  readonly notification: NotificationOfWorld;
  /** A second Notification that selects some GitRepos. */
  readonly team: NotificationOfWorld | null;
  /** The maximum clock skew in the product's timestamps. */
  readonly skewMs: number;
  /** The maximum time until an interrupted watch reconnects. */
  readonly staleMaxMs = 21_000;
  /** fleet-timings.ts, agentNotices. */
  readonly unseenMs = 5_500;
  /** Usually one shard, which handles every GitRepo. */
  readonly shards: readonly SimulatedShard[];
  /** True if a GitRepo or the Notification was created, deleted or suspended after the start. */
  isDisturbed = false;
  readonly offline = new Set<string>();
  /** When the faults ended; Infinity if they have not. */
  calmSinceMs = Infinity;
  /** When a bundle last became unhealthy or drifted. Its cluster must not go offline before the agent has detected that. */
  hurtMs = -Infinity;
  /** When an engine was stopped for being in a busy loop; Infinity if none was. */
  restlessMs = Infinity;
  /** The number of clock steps in each 10 s window, by the window's start. */
  readonly steps = new Map<number, number>();
  #seenRevision = "";
  /** Unused if there is no election. */
  readonly lease = new SimulatedLease();
  /** The shard of each process, in the order in which they began: the first one has the number 1. */
  readonly begun: string[] = [];
  /** The shard to which each GitRepo was last moved, by name. A recreated GitRepo starts in that shard. */
  readonly given = new Map<string, Given>();

  constructor({ seed, seams, setting = randomSetting(seed) }: { seed: number; seams: Seams; setting?: WorldSetting }) {
    const dice = new Dice(seed);
    this.seams = seams;
    this.faults = setting.faults;
    this.objects = new WatchedObjects(() => this.fleet.nowMs);
    this.repositories = setting.repositories;
    this.gitRepos = setting.gitRepos;
    const random = dice.fork("fleet").random;
    const timings = { ...worldTimings, failedPolls: setting.failedPolls };
    const version = dice.fork("version").pick(["0.16", "0.17"] as const);
    this.fleet = new Fleet({ startMs, objects: this.objects, git: gitOf(this.repositories), random, timings, version });
    this.isDivided = setting.isDivided;
    this.isGrouped = setting.isGrouped;
    this.isByApp = setting.isByApp;
    this.skewMs = setting.replicas.length === 0 ? 0 : skewMaxMs;
    this.shards = setting.shards.map((name) => this.#shardOf(name, { setting, dice }));
    const { clusters, stageOrder = ["prod", "dev"] } = setting;
    for (const [index, name] of clusters.entries()) this.addCluster(name, stageOrder[index % stageOrder.length] ?? "");
    this.pollingIntervalMs = setting.pollingIntervalMs;
    this.hasNews = setting.hasNews;
    this.hasClusterNews = setting.hasClusterNews;
    this.marksMore = setting.marksMore;
    const gitRepos = setting.gitRepos.map(({ name }) => name);
    const { notification: make, absent } = setting;
    const webhooks = this.marksMore ? ["chat", "log", "workflows"] : ["chat", "log"];
    this.notification = new NotificationOfWorld({ name: notificationName, make, gitRepos, absent, webhooks });
    const some = { names: gitRepos.slice(0, 1), gitRepos, webhooks: ["audit"] };
    this.team = setting.hasTeam ? new NotificationOfWorld({ name: teamName, make: simulatedTeam, ...some }) : null;
  }

  get nowMs(): number {
    return this.clock.now();
  }

  tell(text: string): void {
    this.ledger.tell(this.nowMs, text);
  }

  find(name: string): GitRepoOfWorld {
    const found = this.gitRepos.find((it) => it.name === name);
    if (found === undefined) throw new Error(`no GitRepo "${name}" in this world`);
    return found;
  }

  /** Starts the product. With replicas, a process starts when its replica acquires the Lease. */
  async start(): Promise<void> {
    for (const shard of this.shards) shard.start();
    await this.#settle();
  }

  #shardOf(name: string, { setting, dice }: { setting: WorldSetting; dice: Dice }): SimulatedShard {
    const own = name === "" ? dice : dice.fork(`shard ${name}`);
    const { clock, faults, ledger, gitHub, access, deliveries, repositories, questions, seams, objects, lease } = this;
    const { replicas, cuts } = setting;
    const outliving = { clock, faults, ledger, gitHub, access, deliveries, repositories, questions, objects, lease };
    const shared = { ...outliving, seams, replicas, cuts };
    return new SimulatedShard(name, {
      ...shared,
      dice: own,
      fleetMs: () => this.fleet.nowMs,
      schedule: (turn) => this.#turns.push(turn),
      notifications: () => this.notifications.filter((it) => it.isThere).map((it) => this.#inputOf(it)),
      numberOfNext: () => this.begun.push(name),
      onBegun: () => this.#look("start", ""),
    });
  }

  #look(why: string, notification: string): void {
    const process = this.begun.length;
    this.ledger.add({ kind: "look", ms: this.nowMs, sinceMs: this.nowMs, process, why, notification });
  }

  /** `stage` is the cluster's target, if the world has targets; "" for none. */
  addCluster(name: string, stage: string): void {
    if (this.isDivided) this.stages.set(name, stage);
    this.fleet.addCluster({ name, labels: labelsOf(this.isDivided ? stage : "") });
  }

  kill(why: string): void {
    for (const { process } of this.shards) process?.kill(why);
  }

  /** Sends SIGTERM, as when a Pod is replaced. */
  stop(): void {
    for (const shard of this.shards) void shard.stop();
  }

  /** Passes the input to every process. */
  feed(input: CoreInput): void {
    this.gitHub.refusals.forget();
    for (const { process } of this.shards) process?.engine.feed(input);
  }

  get notifications(): readonly NotificationOfWorld[] {
    return this.team === null ? [this.notification] : [this.notification, this.team];
  }

  /** Writes a Notification with its current settings. */
  putNotification(notification: NotificationOfWorld): void {
    this.#note(notification);
    this.#look("Notification", notification.name);
    this.#feed(notification);
  }

  /** Changes one destination or the timing of a Notification. */
  rewriteNotification(notification: NotificationOfWorld, rewriting: Rewriting): void {
    notification.rewrite(rewriting, this.nowMs);
    // A newly added destination has reported nothing yet, so this is its initial observation.
    if ("change" in rewriting && rewriting.change.isThere === true) this.#look("destination", notification.name);
    this.#feed(notification);
  }

  #feed(notification: NotificationOfWorld): void {
    this.feed(this.#inputOf(notification));
  }

  #inputOf(notification: NotificationOfWorld): CoreInput {
    return { kind: "notification", change: { kind: "put", object: this.seams.notification(notification.object) } };
  }

  removeNotification(notification: NotificationOfWorld): void {
    this.#note(notification);
    const removed = { kind: "Notification", namespace, name: notification.name } as const;
    this.feed({ kind: "notification", change: { kind: "remove", notification: removed } });
  }

  /** Sets or removes the annotation that mutes a GitRepo for every Notification. */
  muteGitRepo({ name }: GitRepoOfWorld, isMuted: boolean): void {
    this.isDisturbed = true;
    this.fleet.annotateGitRepo(name, isMuted ? { "signalman.dev/suspend": "true" } : {});
    for (const notification of this.notifications) notification.mute(name, { isMuted, nowMs: this.nowMs });
    this.#look("annotation", "");
  }

  #note(notification: NotificationOfWorld): void {
    if (notification === this.notification) this.isDisturbed = true;
    notification.change(this.nowMs);
  }

  /** Advances the time to `toMs`, event by event. Stops early if `isQuiet` returns true. */
  async advance(toMs: number, isQuiet: () => boolean = () => false): Promise<void> {
    let isWoken = true;
    for (;;) {
      if (isWoken) await this.#settle();
      if (isQuiet()) return;
      const nextMs = Math.max(this.clock.now(), Math.min(this.clock.nextMs(), this.fleet.nextMs));
      if (nextMs > toMs) break;
      isWoken = this.#moveTo(nextMs);
    }
    if (this.#moveTo(toMs)) await this.#settle();
  }

  /** True if a timer fired. Otherwise the product has nothing to do. */
  #moveTo(ms: number): boolean {
    // A rejected request may be retried for another commit, and also when the previous commit returns.
    if (this.wanted.look(this.gitRepos, this.nowMs)) this.gitHub.refusals.forget();
    const span = ms - (ms % 10_000);
    this.steps.set(span, (this.steps.get(span) ?? 0) + 1);
    this.fleet.advance(ms);
    if (this.fleet.liveRevision !== this.#seenRevision) this.lookAtTruth();
    if (this.hasClusterNews)
      for (const cluster of this.fleet.clusterNames) this.checkins.look(cluster, this.fleet.agentSeenMs(cluster));
    return this.clock.moveTo(ms);
  }

  /** From now on everything works. */
  endFaults(): void {
    this.tell("faults end");
    this.faults.end();
    for (const { watch } of this.shards) watch.isCalm = true;
    this.calmSinceMs = this.nowMs;
  }

  lookAtTruth(): void {
    this.#seenRevision = this.fleet.liveRevision;
    this.truth.look(
      this.fleet,
      { offline: this.offline, stages: this.stages, gitRepos: new Set(this.gitRepos.map(({ name }) => name)) },
      this.fleet.nowMs,
    );
  }

  /**
   * Runs until no work is pending and no engine has a turn due. All work uses promises, and `nextTick` fires after the last of
   * them. That saves one turn of the event loop per instant.
   */
  async #settle(): Promise<void> {
    let turns = 0;
    do await new Promise<void>((resolve) => process.nextTick(resolve));
    while (this.#takeTurns() && (turns += 1) < turnsAtOnceMax);
    if (turns < turnsAtOnceMax) return;
    this.restlessMs = this.nowMs;
    for (const { process } of this.shards) process?.engine.stop();
  }

  /** Runs the turns that are due; false if there were none. */
  #takeTurns(): boolean {
    const turns = this.#turns;
    this.#turns = [];
    for (const take of turns) take();
    return turns.length > 0;
  }
}

export type { GitRepoOfWorld };
