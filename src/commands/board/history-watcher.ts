import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { probeList } from "../../kubernetes/list-each.ts";
import type { Reflector, ReflectorProblem } from "../../kubernetes/reflector.ts";
import { resources } from "../../kubernetes/resources.ts";
import { watchRolloutHistories } from "../../kubernetes/rollout-histories.ts";
import { describeHistoryError } from "../history-scope.ts";

/** A half-open connection looks like a quiet one. So a watch that was quiet for this long is opened again before it is believed. */
const idleMaxMs = 5_000;
/** A page waits this long for the server to answer, and is then told that its data may be old. */
const serverTimeoutMs = 3_000;
const pollIntervalMs = 20;

export interface HistoriesSnapshot {
  /** null before the first list. */
  readonly histories: readonly RolloutHistory[] | null;
  /** Why they are missing or may be old, with the remedy; "" if they are current, or still being read for the first time. */
  readonly problem: string;
  readonly lastHeardMs: number;
}

/** What the board reads with. */
export interface BoardReadOptions {
  readonly client: KubernetesClient;
  /** "" for all. */
  readonly namespace: string;
  readonly clock: Clock;
  /** Aborted when the board stops. */
  readonly signal: AbortSignal;
}

/** The histories of a namespace, kept current by one watch, however many pages ask. */
export class HistoryWatcher {
  readonly #options: BoardReadOptions;
  readonly #warn: (text: string) => void;
  readonly #byUid = new Map<string, RolloutHistory>();
  readonly #reflector: Reflector<RolloutHistory>;
  /** The values of `#byUid`; null after a change, until they are read again. */
  #all: readonly RolloutHistory[] | null = null;
  /** Pages that ask at the same time share one reading. */
  #pendingRead: Promise<HistoriesSnapshot> | null = null;
  /** The histories count as current once the server was heard at or after this time. */
  #staleSinceMs: number;
  /** The count of the watch's failures at the last reading. */
  #seenFailures = 0;
  #watchProblem: ReflectorProblem | null = null;
  /** The problem of the last reading. The same problem is not printed twice in a row. */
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

  /** Takes a few seconds only if the server is silent. */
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

  /** A watch that has failed, or has been quiet for long, must be heard again before it is believed. */
  #reopenIfStale(): void {
    const { lastDataMs, failures } = this.#reflector.stats;
    const now = this.#options.clock.now();
    if (this.#isCurrent() && (this.#hasFailedAgain() || now > lastDataMs + idleMaxMs)) {
      this.#staleSinceMs = Math.max(now, lastDataMs + 1);
      this.#reflector.reopen();
    }
    this.#seenFailures = failures;
  }

  /** Waits until the server is heard, the watch fails, or the time is up. */
  async #awaitServer(): Promise<void> {
    const { clock, signal } = this.#options;
    const isTimeUp = () => clock.now() >= this.#staleSinceMs + serverTimeoutMs || signal.aborted;
    while (!this.#isCurrent() && !this.#hasFailedAgain() && !isTimeUp()) await pause({ clock, ms: pollIntervalMs, signal });
  }

  /** Says why the histories are not current. The watch's own advice is for `run`, so a list is tried, as `status` would. */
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
