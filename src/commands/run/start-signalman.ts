import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import type { Clock } from "../../clock/clock.ts";
import { steadyClock } from "../../clock/steady-clock.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { startGitHub, type StartGitHubOptions } from "../../hosts/github/start-github.ts";
import { startServer } from "../../http/server.ts";
import { KubernetesClient } from "../../kubernetes/client.ts";
import { loadCredentials } from "../../kubernetes/credentials.ts";
import { Lease } from "../../kubernetes/lease.ts";
import type { Settings } from "../../settings/settings.ts";
import { HealthProbes } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { createConfiguredHttpClient } from "../start-http-client.ts";
import { awaitCluster } from "./await-cluster.ts";
import { LeaderTerm, type LeaderTermOptions } from "./leader-term.ts";
import { checkinAnnotation, getLeaseName } from "../../kubernetes/lease-object.ts";

export interface Signalman {
  /** "http://127.0.0.1:9090": /metrics, /healthz, /readyz. */
  readonly opsUrl: string;
  /** The URL that receives GitHub's webhooks; "" if that endpoint is disabled. */
  readonly appUrl: string;
  /** Stops accepting work, finishes or abandons requests in flight, stores the streams and releases the Lease. Never rejects. */
  stop(): Promise<void>;
}

/** Starts the watcher and the GitHub webhook endpoint, if the settings enable them. Rejects if it cannot start at all. */
export async function startSignalman(settings: Settings, log: Log): Promise<Signalman> {
  const clock = systemClock;
  const abort = new AbortController();
  const metrics = await createMetrics();
  const health = new HealthProbes(settings.watcher ? undefined : []);
  let lease: Lease | null = null;
  const http = createConfiguredHttpClient(settings, () => lease?.assertHeld());
  let term: LeaderTerm | null = null;
  let isStopping = false;
  const github = await startGitHub({
    settings,
    clock,
    log,
    metrics,
    fetch: http.unguardedFetch,
    guardedFetch: http.createGuardedFetch,
    ...createHookHandlers(() => term),
  });
  const server = await startServer({
    host: settings.host,
    port: settings.app ? settings.port : null,
    opsPort: settings.opsPort,
    hooks: github.hooks,
    health,
    metrics,
    log,
  });
  if (settings.watcher) void startWatching(await connectKubernetes(settings, clock));
  return { opsUrl: server.opsUrl, appUrl: server.appUrl, stop };

  async function startWatching(kubernetes: KubernetesClient): Promise<void> {
    const { signal } = abort;
    const location = getLeaseLocation(settings, kubernetes);
    const cluster = await awaitCluster({ client: kubernetes, namespace: location.namespace, clock, health, log, signal });
    if (cluster === null || isStopping) return;
    const identity = createHolderIdentity(settings);
    const instance = { name: settings.name, cluster, shard: settings.shardId };
    const options = { clock, log, metrics, health, kubernetes, github, http, instance, identity, settings };
    const elected = new Lease({
      client: kubernetes,
      clock: steadyClock,
      dateMs: () => clock.now(),
      random: Math.random,
      ...location,
      identity,
      getAnnotations: () => ({ [checkinAnnotation]: String(settings.agentCheckinIntervalMs), ...term?.leaseAnnotations }),
      onAcquired(held) {
        metrics.count("signalman_lease_transitions_total", {});
        term = new LeaderTerm({ ...options, lease: `${location.namespace}/${location.name}` }, held);
        held.addEventListener("abort", () => {
          // Release the term's state, which a standby does not need.
          term = null;
          if (!isStopping) log.warn("lost the lease; this replica stops sending");
        });
      },
      onProblem: (problem) => log.warn(problem, "a lease operation failed"),
    });
    lease = elected;
    trackLeaseHealth(elected, options, signal);
  }

  async function stop(): Promise<void> {
    isStopping = true;
    health.stop();
    await term?.drain();
    await lease?.stop();
    abort.abort();
    await Promise.allSettled([server.close(), http.close()]);
  }
}

/** Passes GitHub's webhooks to this replica's current term. A standby has no term. */
function createHookHandlers(term: () => LeaderTerm | null): Pick<StartGitHubOptions, HookHandlerName> {
  return {
    isLeader: () => term() !== null,
    onPushed: (repository, commits) => term()?.engine.feed({ kind: "pushed", repository, commits }),
    onInstalled: () => term()?.engine.feed({ kind: "installed" }),
    onRerequested: (repository, sha) => term()?.rerunChecks(repository, sha),
  };
}
type HookHandlerName = "isLeader" | "onPushed" | "onInstalled" | "onRerequested";

async function connectKubernetes({ kubeconfig, kubeContext }: Settings, clock: Clock): Promise<KubernetesClient> {
  return new KubernetesClient({ credentials: await loadCredentials(kubeconfig, clock, kubeContext), clock });
}

/**
 * A restarted container can reuse the Pod's identity, because the previous one has exited. Outside a Pod that is not guaranteed.
 */
function createHolderIdentity({ podUid }: Settings): string {
  return `${hostname()}-${podUid || randomUUID()}`;
}

/** A standby is ready once it has read the Lease. It needs no caches until it acquires the Lease. */
function trackLeaseHealth(
  lease: Lease,
  { clock, health, metrics, instance: { shard } }: Omit<LeaderTermOptions, "lease">,
  signal: AbortSignal,
): void {
  metrics.beforeScrape((set) => set("signalman_lease_held", { shard }, lease.isHeld ? 1 : 0), signal);
  const poll = () => {
    if (signal.aborted) return;
    if (!lease.isKnown) {
      clock.wakeAt(clock.now() + 100, poll);
      return;
    }
    health.markReady("lease");
    if (!lease.isHeld) health.markReady("caches");
  };
  poll();
}

function getLeaseLocation({ namespace, shardId }: Settings, kubernetes: KubernetesClient): { namespace: string; name: string } {
  const ownNamespace = kubernetes.namespace === "default" ? "signalman" : kubernetes.namespace;
  return { namespace: namespace || ownNamespace, name: getLeaseName(shardId) };
}
