import { randomUUID } from "node:crypto";
import { type CoreState, newCoreState } from "../../core/state/core-state.ts";
import { backoffMs } from "../../core/delivery/stream/backoff.ts";
import { isFleetCredential } from "../../core/fleet/is-fleet-credential.ts";
import { isKubeconfigAmong } from "../../core/fleet/is-kubeconfig.ts";
import { limits } from "../../core/limits.ts";
import { repositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { DestinationIo, Instance } from "../../destinations/destination.ts";
import { rerunChecks } from "../../hosts/github/rerun-checks.ts";
import { Actor } from "../../engine/actor.ts";
import { Engine, shutdownMs } from "../../engine/engine.ts";
import { createNotes } from "../../engine/notes.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { withinDeadline } from "../../clock/within-deadline.ts";
import { effectMs, slotsUntil } from "../../engine/effect-deadlines.ts";
import type { Clock } from "../../clock/clock.ts";
import { AccountClients } from "../../hosts/github/account-clients.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import type { GitHub } from "../../hosts/github/start-github.ts";
import type { HttpClient } from "../../http/client.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { KubernetesDeliveryStore } from "../../kubernetes/delivery-store.ts";
import { OtherWriters } from "../../destinations/other-writers.ts";
import { Installation } from "../../kubernetes/installation.ts";
import { KubernetesEvents } from "../../kubernetes/kubernetes-events.ts";
import { NotificationStatusWriter } from "../../kubernetes/notification-status.ts";
import { pause } from "../../clock/pause.ts";
import { SecretReader } from "../../kubernetes/secret-reader.ts";
import { missingKinds } from "../../kubernetes/missing-kinds.ts";
import { type FleetWatch, watchFleet } from "../../kubernetes/watch-fleet.ts";
import type { AccessSettings } from "../../kubernetes/workloads/cluster-clients.ts";
import { type Workloads, connectWorkloads } from "../../kubernetes/workloads/connect-workloads.ts";
import type { SecretPolicy } from "../../secrets/secret-refusal.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Health } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";
import type { Metrics } from "../../telemetry/metrics.ts";
import { watchMetrics } from "../../kubernetes/watch-metrics.ts";
import { destinationIo } from "../destination-io.ts";
import { failingAppsIn } from "../../core/reconcile/failing-apps.ts";
import { setAppMetrics, setClusterMetrics } from "./app-metrics.ts";
import { countedHistories } from "./counted-histories.ts";
import { Reporter } from "./reporter.ts";
import { sweepHistories } from "./sweep-histories.ts";
import { KubernetesHistoryStore } from "../../kubernetes/rollout-history-store.ts";
import { gitHubHost } from "../../hosts/github/github-host.ts";
import { connectHosts } from "../../hosts/connect-hosts.ts";
import { type SiteSettings, ownSite } from "../../core/destination/hosts/github-site.ts";
import { countForeseen } from "../../core/active-rules/preflight/preflight.ts";
import { countInvalid } from "../../core/active-rules/notification-report.ts";
import { secretsOfRun } from "./secrets-of-run.ts";

/** The longest wait for the last status writes at a shutdown. They must not delay the next holder of the Lease. */
const lastStatusMs = 2_000;

export interface TermOptions {
  readonly clock: Clock;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly health: Health;
  readonly kubernetes: KubernetesClient;
  readonly github: Pick<GitHub, "clients" | "isOwnHost" | "connect">;
  readonly http: HttpClient;
  readonly instance: Instance;
  readonly settings: Pick<
    Settings,
    "repositoryPolicy" | "agentCheckinIntervalMs" | "boardUrl" | "requireSecretLabel" | "appMetrics"
  > &
    SiteSettings &
    AccessSettings;
  /** Which process this is. */
  readonly identity: string;
  /** NAMESPACE/NAME. */
  readonly lease: string;
}

/**
 * One term as the Lease holder: loads the stored state, watches the cluster and sends messages. Everything ends when `held` is
 * aborted. The state in memory is dropped, and the next term starts from the stored state.
 */
export class Term {
  readonly engine: Engine;
  readonly #options: TermOptions;
  readonly #held: AbortSignal;
  readonly #store: KubernetesDeliveryStore;
  readonly #histories: KubernetesHistoryStore;
  readonly #state: CoreState;
  readonly #workloads: Workloads | undefined;
  #watch: FleetWatch | null = null;
  #reporter!: Reporter;
  #ownIo!: Omit<DestinationIo, "rows" | "now">;

  constructor(options: TermOptions, held: AbortSignal) {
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
      looksAhead: true,
      shard: instance.shard,
      installation: instance.name,
      boardUrl: settings.boardUrl,
      repositoryPolicy: repositoryPolicy(settings.repositoryPolicy),
      isOwnHost: github.isOwnHost,
      ownSite: ownSite(settings),
      canAskGitOf: github.isOwnHost,
    });
    this.engine = new Engine({ state: this.#state, clock, actor: this.#actor(installation) });
    held.addEventListener("abort", () => this.#end(), { once: true });
    void this.#begin();
  }

  /** Stores the decisions made so far and sends nothing new. Resolves when done, or after `shutdownMs`. */
  async drain(): Promise<void> {
    const { clock } = this.#options;
    await this.#watch?.stop();
    await Promise.race([this.#flush(), pause({ clock, ms: shutdownMs, signal: this.#held })]);
    this.#end();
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
    const host = gitHubHost(async () => this.#options.github.clients);
    const { clock } = this.#options;
    const io = { ...this.#ownIo, host, now: () => clock.now(), rows: () => [] };
    await withinDeadline({ clock, signal: this.#held, afterMs: effectMs }, (deadline) =>
      rerunChecks({ repository, sha }, { ...io, inSlot: slotsUntil(deadline, io) }, deadline.signal),
    );
  }

  #end(): void {
    this.engine.stop();
    void this.#watch?.stop();
    void this.#workloads?.close();
  }

  /** Never rejects: loading is tried until it succeeds or the term is over. */
  async #begin(): Promise<void> {
    const { clock, log, health, metrics, kubernetes, instance, settings } = this.#options;
    for (let failures = 1; !this.#held.aborted; failures += 1) {
      try {
        const documents = await this.#store.load(this.#held);
        this.engine.feed({ kind: "loaded", documents });
        log.info({ deliveries: documents.length }, "acquired the lease and loaded the stored Deliveries");
        break;
      } catch (error) {
        log.error({ error }, "the Deliveries cannot be read; retrying");
        const bounds = { minMs: limits.saveRetryMinMs, maxMs: limits.saveRetryMaxMs };
        await pause({ clock, ms: backoffMs(failures, this.#options.identity, bounds), signal: this.#held });
      }
    }
    if (this.#held.aborted) return;
    const without = await missingKinds(kubernetes, this.#held);
    for (const [kind, reason] of without) log.info({ kind, reason }, "continuing without an optional kind that cannot be read");
    if (this.#held.aborted) return;
    this.#watch = watchFleet({
      client: kubernetes,
      without,
      clock,
      random: Math.random,
      shard: instance.shard,
      checkinIntervalMs: settings.agentCheckinIntervalMs,
      onFleetChange: (change) => this.engine.feed({ kind: "fleet", change }),
      onNotificationChange: (change) => this.engine.feed({ kind: "notification", change }),
      onProblem: (problem) => log.warn(problem, "a watch is behind"),
      onRecovered: (path) => log.info({ path }, "the watch is up to date again"),
    });
    watchMetrics(metrics, this.#watch, this.#held);
    metrics.beforeScrape((set) => {
      for (const [state, count] of Object.entries(this.engine.streams())) set("signalman_streams", { state }, count);
      for (const [cause, count] of this.engine.stuck()) set("signalman_streams_held_back", { cause }, count);
      for (const [reason, count] of countForeseen(this.#state)) set("signalman_notifications_unable", { reason }, count);
      for (const [inEffect, count] of countInvalid(this.#state))
        set("signalman_notifications_invalid", { in_effect: inEffect }, count);
      setAppMetrics(set, failingAppsIn(this.#state), instance.shard);
      setClusterMetrics(set, this.#state.clusterWatch.gauge);
    }, this.#held);
    if (!(await this.#watch.synced)) return;
    health.done("caches");
    this.engine.feed({ kind: "synced", seesHelmOps: !without.has("HelmOp") });
    this.#watch.followSpan({
      wantedMs: () => this.#state.watched.wakes.soonestMs,
      onSpan: (span) => this.engine.feed({ kind: "watched", span }),
    });
    log.info("the caches are synced; reporting starts now");
    await sweepHistories({ store: this.#histories, state: this.#state, clock, log }, this.#held);
  }

  /** Nothing is sent or asked before the caches are filled, so the inventory has every Cluster. */
  #secretPolicy(): SecretPolicy {
    return {
      requiresLabel: this.#options.settings.requireSecretLabel,
      isKubeconfig: async (namespace, name) => isKubeconfigAmong(this.#state.inventory.clusters(), namespace, name),
    };
  }

  #actor(installation: Installation): Actor {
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
    const note = createNotes({
      log,
      metrics,
      now: () => clock.now(),
      report: (report) => reporter.report(report),
      warn: (warning) => reporter.warn(warning),
    });
    const secrets = new SecretReader({ client, policy: this.#secretPolicy(), signal: this.#held });
    const secret = secretsOfRun(secrets, this.#options.lease.split("/")[0] ?? "", (it) =>
      isFleetCredential(this.#state.inventory.gitRepos(), it),
    );
    const accounts = new AccountClients({ own: github.clients, connect: github.connect, secret });
    const hostOf = connectHosts({
      gitHubClients: (account, signal) => accounts.of(account, signal),
      fetchTrusting: http.fetchTrusting,
      secret,
      now: () => clock.now(),
    });
    const slots = new SlotMemories();
    const ioOf = destinationIo({ hostOf, http, secret, slots });
    this.#ownIo = ioOf(null);
    const otherWriters = new OtherWriters();
    const histories = countedHistories(this.#histories, metrics);
    return new Actor({
      clock,
      store: this.#store,
      host: new GitReader({ hostOf, clock, log }),
      workloads: this.#workloads?.reader,
      secrets: { secret },
      io: ({ rule }) => ({ ...ioOf(rule.account), otherWriters, histories }),
      slots: {
        forget() {
          slots.forget();
          otherWriters.forget();
        },
      },
      // The id is read for each message, because it is known only once the Deliveries are.
      get instance() {
        return { ...instance, cluster: installation.id };
      },
      note,
      signal: this.#held,
    });
  }
}
