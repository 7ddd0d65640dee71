import { randomUUID } from "node:crypto";
import { type CoreState, newCoreState } from "../../core/state/core-state.ts";
import { computeBackoffMs } from "../../core/delivery/stream/backoff.ts";
import { isFleetCredential } from "../../core/fleet/is-fleet-credential.ts";
import { limits } from "../../core/limits.ts";
import { createRepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { DestinationIo, Instance } from "../../destinations/destination.ts";
import { rerunChecks } from "../../hosts/github/rerun-checks.ts";
import { Actor } from "../../engine/actor.ts";
import { Engine, shutdownTimeoutMs } from "../../engine/engine.ts";
import { createNoteHandler } from "../../engine/notes.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { withinDeadline } from "../../clock/within-deadline.ts";
import { effectTimeoutMs, limitSlotsToDeadline } from "../../engine/effect-deadlines.ts";
import type { Clock } from "../../clock/clock.ts";
import { AccountClients } from "../../hosts/github/account-clients.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import type { GitHubService } from "../../hosts/github/start-github.ts";
import type { HttpClient } from "../../http/client.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { KubernetesDeliveryStore } from "../../kubernetes/delivery-store.ts";
import { OtherWriterDetector } from "../../destinations/other-writers.ts";
import { Installation } from "../../kubernetes/installation.ts";
import { KubernetesEvents } from "../../kubernetes/kubernetes-events.ts";
import { NotificationStatusWriter } from "../../kubernetes/notification-status.ts";
import { pause } from "../../clock/pause.ts";
import { SecretReader } from "../../kubernetes/secret-reader.ts";
import { findMissingKinds } from "../../kubernetes/missing-kinds.ts";
import { type FleetWatch, watchFleet } from "../../kubernetes/watch-fleet.ts";
import type { WorkloadAccessSettings } from "../../kubernetes/workloads/cluster-clients.ts";
import { type WorkloadConnection, connectWorkloads } from "../../kubernetes/workloads/connect-workloads.ts";
import type { Settings } from "../../settings/settings.ts";
import type { HealthProbes } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";
import type { Metrics } from "../../telemetry/metrics.ts";
import { registerWatchMetrics } from "../../kubernetes/watch-metrics.ts";
import { createDestinationIoFactory } from "../destination-io.ts";
import { getFailingApps } from "../../core/reconcile/failing-apps.ts";
import { setAppMetrics, setClusterMetrics } from "./app-metrics.ts";
import { CheckinIntervalPoller } from "./checkin-interval-poller.ts";
import { addOutcomeMetrics } from "./history-metrics.ts";
import { Reporter } from "./reporter.ts";
import { sweepHistories } from "./sweep-histories.ts";
import { KubernetesHistoryStore } from "../../kubernetes/rollout-history-store.ts";
import { createGitHubHost } from "../../hosts/github/github-host.ts";
import { connectHosts } from "../../hosts/connect-hosts.ts";
import { type GitHubUrlSettings, getOwnGitHubUrls } from "../../core/destination/hosts/github-urls.ts";
import { countPreflightFailures } from "../../core/active-rules/preflight/preflight.ts";
import { countInvalidNotifications } from "../../core/active-rules/notification-report.ts";
import { createSecretResolver } from "./secret-resolver.ts";

/** The longest wait for the last status writes during shutdown. They must not delay the next holder of the Lease. */
const lastStatusMs = 2_000;

export interface LeaderTermOptions {
  readonly clock: Clock;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly health: HealthProbes;
  readonly kubernetes: KubernetesClient;
  readonly github: Pick<GitHubService, "clients" | "isOwnHost" | "connect">;
  readonly http: HttpClient;
  readonly instance: Instance;
  readonly settings: Pick<Settings, "repositoryPolicy" | "agentCheckinIntervalMs" | "boardUrl" | "appMetrics"> &
    GitHubUrlSettings &
    WorkloadAccessSettings;
  /** The holder identity of this process. */
  readonly identity: string;
  /** NAMESPACE/NAME. */
  readonly lease: string;
}

/**
 * One term as the Lease holder: loads the stored state, watches the cluster and sends messages. Everything ends when `held` is
 * aborted. The state in memory is dropped, and the next term starts from the stored state.
 */
export class LeaderTerm {
  readonly engine: Engine;
  readonly #options: LeaderTermOptions;
  readonly #held: AbortSignal;
  readonly #store: KubernetesDeliveryStore;
  readonly #histories: KubernetesHistoryStore;
  readonly #state: CoreState;
  readonly #workloads: WorkloadConnection | undefined;
  #watch: FleetWatch | null = null;
  #checkins: CheckinIntervalPoller | null = null;
  #reporter!: Reporter;
  #ownIo!: Omit<DestinationIo, "getRows" | "now">;

  constructor(options: LeaderTermOptions, held: AbortSignal) {
    this.#options = options;
    this.#held = held;
    const { clock, instance, settings, github, kubernetes: client } = options;
    const installation = new Installation(instance.cluster);
    this.#store = new KubernetesDeliveryStore({ client, shard: instance.shard, installation, nonce: randomUUID });
    this.#histories = new KubernetesHistoryStore({ client, shard: instance.shard, lease: options.lease });
    this.#workloads = connectWorkloads(settings, {
      management: client,
      clock,
      onProblem: (problem) => options.log.warn(problem, "the workloads of a cluster cannot be read"),
      onFailure: (reason) => options.metrics.count("signalman_workload_read_failures_total", { reason }),
    });
    this.#state = newCoreState({
      workloadAccess: this.#workloads?.access,
      exportsApps: settings.appMetrics,
      runsPreflight: true,
      shard: instance.shard,
      installation: instance.name,
      boardUrl: settings.boardUrl,
      repositoryPolicy: createRepositoryPolicy(settings.repositoryPolicy),
      isOwnHost: github.isOwnHost,
      ownHostUrls: getOwnGitHubUrls(settings),
      canQueryGitHost: github.isOwnHost,
    });
    this.engine = new Engine({ state: this.#state, clock, actor: this.#createActor(installation) });
    held.addEventListener("abort", () => this.#stop(), { once: true });
    void this.#start();
  }

  /** Empty until the term has read what the previous holder wrote. */
  get leaseAnnotations(): Readonly<Record<string, string>> {
    return this.#checkins?.leaseAnnotations ?? {};
  }

  /** Stores the decisions made so far and sends nothing new. Resolves when done, or after `shutdownTimeoutMs`. */
  async drain(): Promise<void> {
    const { clock } = this.#options;
    await this.#watch?.stop();
    await Promise.race([this.#flush(), pause({ clock, ms: shutdownTimeoutMs, signal: this.#held })]);
    this.#stop();
  }

  async #flush(): Promise<void> {
    this.engine.drain();
    await this.engine.idle();
    // This reports the messages that were still in flight.
    this.engine.drain();
    await this.engine.idle();
    await Promise.race([this.#reporter.idle(), pause({ clock: this.#options.clock, ms: lastStatusMs, signal: this.#held })]);
  }

  /** Handles a click on "Re-run" of a check. Rejects if the checks were not written. */
  async rerunChecks(repository: Repository, sha: string): Promise<void> {
    const host = createGitHubHost(async () => this.#options.github.clients);
    const { clock } = this.#options;
    const io = { ...this.#ownIo, host, now: () => clock.now(), getRows: () => [] };
    await withinDeadline({ clock, signal: this.#held, afterMs: effectTimeoutMs }, (deadline) =>
      rerunChecks({ repository, sha }, { ...io, withSlot: limitSlotsToDeadline(deadline, io) }, deadline.signal),
    );
  }

  #stop(): void {
    this.engine.stop();
    void this.#watch?.stop();
    void this.#workloads?.close();
  }

  /** Never rejects: loading is retried until it succeeds or the term ends. */
  async #start(): Promise<void> {
    const { clock, log, health, metrics, kubernetes, instance } = this.#options;
    for (let failures = 1; !this.#held.aborted; failures += 1) {
      try {
        const documents = await this.#store.load(this.#held);
        this.engine.feed({ kind: "loaded", documents });
        log.info({ deliveries: documents.length }, "acquired the lease and loaded the stored Deliveries");
        break;
      } catch (error) {
        log.error({ error }, "the Deliveries cannot be read; retrying");
        const bounds = { minMs: limits.saveRetryMinMs, maxMs: limits.saveRetryMaxMs };
        await pause({ clock, ms: computeBackoffMs(failures, this.#options.identity, bounds), signal: this.#held });
      }
    }
    if (this.#held.aborted) return;
    const unreadableKinds = await findMissingKinds(kubernetes, this.#held);
    for (const [kind, reason] of unreadableKinds)
      log.info({ kind, reason }, "continuing without an optional kind that cannot be read");
    const checkins = await this.#loadCheckinInterval();
    if (this.#held.aborted) return;
    this.#watch = watchFleet({
      client: kubernetes,
      unreadableKinds,
      clock,
      random: Math.random,
      shard: instance.shard,
      onFleetChange: (change) => checkins.forward(change),
      onNotificationChange: (change) => this.engine.feed({ kind: "notification", change }),
      onProblem: (problem) => log.warn(problem, "a watch is behind"),
      onRecovered: (path) => log.info({ path }, "the watch is up to date again"),
    });
    registerWatchMetrics(metrics, this.#watch, this.#held);
    metrics.beforeScrape((set) => {
      for (const [state, count] of Object.entries(this.engine.countStreams())) set("signalman_streams", { state }, count);
      for (const [cause, count] of this.engine.countStuckStreams()) set("signalman_streams_held_back", { cause }, count);
      for (const [reason, count] of countPreflightFailures(this.#state)) set("signalman_notifications_unable", { reason }, count);
      for (const [inEffect, count] of countInvalidNotifications(this.#state))
        set("signalman_notifications_invalid", { in_effect: inEffect }, count);
      setAppMetrics(set, getFailingApps(this.#state), instance.shard);
      setClusterMetrics(set, this.#state.clusterWatch.gauge);
    }, this.#held);
    if (!(await this.#watch.synced)) return;
    health.markReady("caches");
    this.engine.feed({ kind: "synced", seesHelmOps: !unreadableKinds.has("HelmOp") });
    this.#watch.trackWatchedInterval({
      wantedMs: () => this.#state.watched.wakes.soonestMs,
      onInterval: (span) => this.engine.feed({ kind: "watched", span }),
    });
    void checkins.poll();
    log.info("the caches are synced; reporting starts now");
    await sweepHistories({ store: this.#histories, state: this.#state, clock, log }, this.#held);
  }

  async #loadCheckinInterval(): Promise<CheckinIntervalPoller> {
    const { kubernetes: client, clock, settings, lease } = this.#options;
    this.#checkins = await CheckinIntervalPoller.load({
      client,
      clock,
      signal: this.#held,
      ownMs: settings.agentCheckinIntervalMs,
      lease,
      onChange: (change) => this.engine.feed({ kind: "fleet", change }),
    });
    return this.#checkins;
  }

  #createActor(installation: Installation): Actor {
    const { clock, github, http, instance, log, metrics, kubernetes: client, identity } = this.#options;
    const events = new KubernetesEvents({ client, clock, instance: identity, nonce: randomUUID });
    const reporter = new Reporter({
      clock,
      statuses: new NotificationStatusWriter({ client, clock, shard: instance.shard }),
      events,
      log,
      metrics,
      signal: this.#held,
    });
    this.#reporter = reporter;
    const note = createNoteHandler({
      log,
      metrics,
      now: () => clock.now(),
      report: (report) => reporter.report(report),
      warn: (warning) => reporter.warn(warning),
    });
    const secrets = new SecretReader({ client, signal: this.#held });
    const readSecret = createSecretResolver(secrets, this.#options.lease.split("/")[0] ?? "", (it) =>
      isFleetCredential(this.#state.inventory.gitRepos(), it),
    );
    const accounts = new AccountClients({ own: github.clients, connect: github.connect, readSecret });
    const getHost = connectHosts({
      gitHubClients: (account, signal) => accounts.getClients(account, signal),
      fetchTrusting: http.createGuardedFetch,
      readSecret,
      now: () => clock.now(),
    });
    const slots = new SlotMemories();
    const createIo = createDestinationIoFactory({ getHost, http, readSecret, slots });
    this.#ownIo = createIo(null);
    const otherWriters = new OtherWriterDetector();
    const histories = addOutcomeMetrics(this.#histories, metrics);
    return new Actor({
      clock,
      store: this.#store,
      host: new GitReader({ getHost, clock, log }),
      workloads: this.#workloads?.reader,
      secrets: { readSecret },
      io: ({ rule }) => ({ ...createIo(rule.account), otherWriters, histories }),
      slots: {
        clear() {
          slots.clear();
          otherWriters.reset();
        },
      },
      // The id is read for each message, because it is known only after the Deliveries are loaded.
      get instance() {
        return { ...instance, cluster: installation.id, currentCluster: installation.clusterUid };
      },
      note,
      signal: this.#held,
    });
  }
}
