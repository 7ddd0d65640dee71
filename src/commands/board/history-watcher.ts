import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { probeList } from "../../kubernetes/list-each.ts";
import type { Reflector } from "../../kubernetes/reflector.ts";
import type { ReflectorProblem } from "../../kubernetes/reflector-problems.ts";
import { resources } from "../../kubernetes/resources.ts";
import { watchRolloutHistories } from "../../kubernetes/rollout-histories.ts";
import { describeHistoryError } from "../history-scope.ts";

/**
 * A half-open connection looks like an idle one. So a watch that was idle for this long is reopened before its data is trusted.
 */
const idleMaxMs = 5_000;
/** A request waits this long for the API server. The page then shows that its data may be stale. */
const serverTimeoutMs = 3_000;
const pollIntervalMs = 20;

export interface HistoriesSnapshot {
  /** null before the first list. */
  readonly histories: readonly RolloutHistory[] | null;
  /** Why they are missing or may be stale, with the remedy; "" if they are current, or still being read for the first time. */
  readonly problem: string;
  readonly lastHeardMs: number;
}

export interface BoardReadOptions {
  readonly client: KubernetesClient;
  /** "" for all. */
  readonly namespace: string;
  readonly clock: Clock;
  /** Aborted when the board stops. */
  readonly signal: AbortSignal;
}

/** The histories of a namespace, kept current by one watch that all open pages share. */
export class HistoryWatcher {
  readonly #options: BoardReadOptions;
  readonly #warn: (text: string) => void;
  readonly #byUid = new Map<string, RolloutHistory>();
  readonly #reflector: Reflector<RolloutHistory>;
  /** The values of `#byUid`; null after a change, until they are read again. */
  #all: readonly RolloutHistory[] | null = null;
  /** Concurrent requests share one read. */
  #pendingRead: Promise<HistoriesSnapshot> | null = null;
  /** The histories count as current once the server has responded at or after this time. */
  #staleSinceMs: number;
  /** The watch's failure count at the last read. */
  #seenFailures = 0;
  #watchProblem: ReflectorProblem | null = null;
  /** The problem of the last read. The same problem is not printed twice in a row. */
  #lastProblem = "";

  constructor(options: BoardReadOptions, warn: (text: string) => void) {
    const { client, clock, namespace } = options;
    this.#options = options;
    this.#warn = warn;
    this.#staleSinceMs = clock.now();
    this.#reflector = watchRolloutHistories({
      client,
      clock,
      namespace,
      random: Math.random,
      onChange: (change) => {
        if (change.kind === "put") this.#byUid.set(change.uid, change.record);
        else this.#byUid.delete(change.uid);
        this.#all = null;
      },
      onProblem: (problem) => (this.#watchProblem = problem),
      onRecovered: () => (this.#watchProblem = null),
    });
  }

  get all(): readonly RolloutHistory[] {
    return (this.#all ??= [...this.#byUid.values()]);
  }

  /** Takes a few seconds only if the server does not respond. */
  read(): Promise<HistoriesSnapshot> {
    return (this.#pendingRead ??= this.#read().finally(() => (this.#pendingRead = null)));
  }

  async stop(): Promise<void> {
    await this.#reflector.stop();
  }

  async #read(): Promise<HistoriesSnapshot> {
    const { stats } = this.#reflector;
    this.#reopenIfStale();
    await this.#awaitServer();
    const problem = this.#isCurrent() ? "" : await this.#diagnose();
    if (problem !== "" && problem !== this.#lastProblem && !this.#options.signal.aborted) this.#warn(problem);
    this.#lastProblem = problem;
    return { histories: stats.lists === 0 ? null : this.all, problem, lastHeardMs: stats.lastDataMs };
  }

  #isCurrent(): boolean {
    return this.#reflector.stats.lastDataMs >= this.#staleSinceMs;
  }

  #hasFailedAgain(): boolean {
    return this.#reflector.stats.failures > this.#seenFailures;
  }

  /** A watch that has failed, or has been idle for long, must receive a response before its data is trusted again. */
  #reopenIfStale(): void {
    const { lastDataMs, failures } = this.#reflector.stats;
    const now = this.#options.clock.now();
    if (this.#isCurrent() && (this.#hasFailedAgain() || now > lastDataMs + idleMaxMs)) {
      this.#staleSinceMs = Math.max(now, lastDataMs + 1);
      this.#reflector.reopen();
    }
    this.#seenFailures = failures;
  }

  /** Waits until the server responds, the watch fails, or the timeout expires. */
  async #awaitServer(): Promise<void> {
    const { clock, signal } = this.#options;
    const isTimeUp = () => clock.now() >= this.#staleSinceMs + serverTimeoutMs || signal.aborted;
    while (!this.#isCurrent() && !this.#hasFailedAgain() && !isTimeUp()) await pause({ clock, ms: pollIntervalMs, signal });
  }

  /**
   * Explains why the histories are not current. The watch's own advice is meant for `run`, so this tries a list request, as
   * `status` would.
   */
  async #diagnose(): Promise<string> {
    const { client, namespace, signal } = this.#options;
    const list: KubernetesClient["list"] = (path, options) => client.list(path, { ...options, timeoutMs: serverTimeoutMs });
    try {
      await probeList({ list }, { ...resources.rolloutHistories, namespace }, signal);
    } catch (error) {
      return describeHistoryError(error, namespace);
    }
    if (this.#reflector.stats.lists === 0 || this.#isCurrent()) return "";
    return this.#watchProblem?.code === "KubernetesForbidden"
      ? "the kubeconfig has permission to list rollouthistories, but not to watch them. Ask the cluster admin for the role signalman-viewer."
      : "the connection to the cluster was lost. The cluster is reachable again, and the board will update within 30 s.";
  }
}
