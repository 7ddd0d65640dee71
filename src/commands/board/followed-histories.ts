import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { tryList } from "../../kubernetes/list-each.ts";
import type { Reflector, ReflectorProblem } from "../../kubernetes/reflector.ts";
import { resources } from "../../kubernetes/resources.ts";
import { watchRolloutHistories } from "../../kubernetes/rollout-histories.ts";
import { historyProblem } from "../history-scope.ts";

/** A half-open connection looks like a quiet one. So a watch that was quiet for this long is opened again before it is believed. */
const quietMs = 5_000;
const patienceMs = 3_000;
const lookEveryMs = 20;

export interface KnownHistories {
  /** null before the first list. */
  readonly histories: readonly RolloutHistory[] | null;
  /** Why they are missing or may be old, with the remedy; "" if they are current, or still being read for the first time. */
  readonly problem: string;
  readonly lastHeardMs: number;
}

/** What the board reads with. */
export interface Reader {
  readonly client: KubernetesClient;
  /** "" for all. */
  readonly namespace: string;
  readonly clock: Clock;
  /** Aborted when the board stops. */
  readonly signal: AbortSignal;
}

/** The histories of a namespace, kept current by one watch, however many pages ask. */
export class FollowedHistories {
  readonly #options: Reader;
  readonly #warn: (text: string) => void;
  readonly #byUid = new Map<string, RolloutHistory>();
  readonly #reflector: Reflector<RolloutHistory>;
  #all: readonly RolloutHistory[] | null = null;
  #reading: Promise<KnownHistories> | null = null;
  /** The histories count as current once the server was heard at or after this time. */
  #doubtMs: number;
  #failures = 0;
  #watchProblem: ReflectorProblem | null = null;
  #warned = "";

  constructor(options: Reader, warn: (text: string) => void) {
    const { client, clock, namespace } = options;
    this.#options = options;
    this.#warn = warn;
    this.#doubtMs = clock.now();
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
  read(): Promise<KnownHistories> {
    return (this.#reading ??= this.#read().finally(() => (this.#reading = null)));
  }

  async stop(): Promise<void> {
    await this.#reflector.stop();
  }

  async #read(): Promise<KnownHistories> {
    const { stats } = this.#reflector;
    const isHeard = await this.#hears();
    const problem = isHeard ? "" : await this.#problem();
    if (problem !== "" && problem !== this.#warned && !this.#options.signal.aborted) this.#warn(problem);
    this.#warned = problem;
    return { histories: stats.lists === 0 ? null : this.all, problem, lastHeardMs: stats.lastHeardMs };
  }

  async #hears(): Promise<boolean> {
    const { clock, signal } = this.#options;
    const { stats } = this.#reflector;
    const isHeard = () => stats.lastHeardMs >= this.#doubtMs;
    if (isHeard() && (stats.failures > this.#failures || clock.now() > stats.lastHeardMs + quietMs)) {
      this.#doubtMs = Math.max(clock.now(), stats.lastHeardMs + 1);
      this.#reflector.reopen();
    }
    this.#failures = stats.failures;
    const mayCome = () => stats.failures === this.#failures && clock.now() < this.#doubtMs + patienceMs && !signal.aborted;
    while (!isHeard() && mayCome()) await pause({ clock, ms: lookEveryMs, signal });
    return isHeard();
  }

  /** The watch advises for the service account of `run`. A request of its own gives the error that `status` would get. */
  async #problem(): Promise<string> {
    const { client, namespace, signal } = this.#options;
    const list: KubernetesClient["list"] = (path, options) => client.list(path, { ...options, timeoutMs: patienceMs });
    try {
      await tryList({ list }, { ...resources.rolloutHistories, namespace }, signal);
    } catch (error) {
      return historyProblem(error, namespace);
    }
    const { lists, lastHeardMs } = this.#reflector.stats;
    if (lists === 0 || lastHeardMs >= this.#doubtMs) return "";
    return this.#watchProblem?.code === "KubernetesForbidden"
      ? "the kubeconfig may list rollouthistories, but not watch them. Ask the cluster admin for the role signalman-viewer."
      : "the connection to the cluster was lost. The cluster answers again, and the board catches up within 30 s.";
  }
}
