import { limits } from "../core/limits.ts";
import type { Clock } from "../clock/clock.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import type { KubernetesClient, KubernetesQuery } from "./client.ts";
import { type KubernetesError, asKubernetesError } from "./kubernetes-error.ts";
import { listPages } from "./list-each.ts";
import { OpenWatch } from "./open-watch.ts";
import { pause } from "../clock/pause.ts";
import { ReconnectBackoff } from "./reconnect-backoff.ts";
import { type ReflectedChange, ReflectedObjects } from "./reflected-objects.ts";
import { ReflectorStats } from "./reflector-stats.ts";
import { createStatusError } from "./status-error.ts";
import { type ReflectorProblemHandlers, ReflectorProblemReporter } from "./reflector-problems.ts";

/** Everything is listed again this often, ±20 %, to find and count changes that a watch missed. */
const relistMs = 900_000;

export interface ReflectorOptions<Record> extends ReflectorProblemHandlers {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /** The collection's path, for one namespace or for all (resource-path.ts). */
  readonly path: string;
  /** In the API server's syntax. If absent, all objects are selected. */
  readonly labelSelector?: string;
  /** `limits.kubernetesPageItemsMax` by default. */
  readonly pageItemsMax?: number;
  /** The first list waits for this, such as another reflector's `synced`. It must resolve when this reflector is stopped. */
  readonly after?: Promise<unknown> | undefined;
  /** Reduces an object, which is not kept, to a record. Returns null if the object is not relevant. */
  readonly project: (object: unknown) => Record | null;
  /** Called in order, never after `stop`. If it throws, the next list reports the change again. */
  readonly onChange: (change: ReflectedChange<Record>) => void;
}

/** After this many consecutive failed watches, list again: the server may have an older state (a restored backup). */
const watchFailuresMax = 3;

/**
 * Reports the changes of a collection. Lists in pages, watches from the list's version, and restarts after any interruption,
 * until `stop`. Each change is reported once. If the watch cannot resume after an outage, a list reports what changed. A periodic
 * list checks that the watch has missed nothing.
 */
export class Reflector<Record> {
  readonly stats = new ReflectorStats();
  /** True once the first list is reported; false if `stop` came first. Never rejects. */
  readonly synced: Promise<boolean>;
  readonly #options: ReflectorOptions<Record>;
  readonly #objects: ReflectedObjects<Record>;
  readonly #backoff: ReconnectBackoff;
  readonly #problems: ReflectorProblemReporter;
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;
  readonly #query: KubernetesQuery;
  readonly #resolveSynced: (isSynced: boolean) => void;
  /** The resourceVersion up to which all changes are reported; "" if a list is needed, at the start or after an error. */
  #reportedUpTo = "";
  #listDueMs = 0;
  #isCheckDue = false;
  /** Checks that failed in a row. */
  #checkFailures = 0;
  #watchedMs = 0;
  #currentWatch: OpenWatch | null = null;

  /** Starts at once. */
  constructor(options: ReflectorOptions<Record>) {
    this.#options = options;
    this.#backoff = new ReconnectBackoff(options.random);
    this.#problems = new ReflectorProblemReporter({ ...options, stats: this.stats, signal: this.#stopping.signal });
    this.#query = options.labelSelector === undefined ? {} : { labelSelector: options.labelSelector };
    this.#objects = new ReflectedObjects({
      project: options.project,
      onChange: options.onChange,
      stats: this.stats,
      onCallbackError: (code, error) => this.#problems.reportObjectError(code, getErrorMessage(error)),
    });
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.synced = promise;
    this.#resolveSynced = resolve;
    this.#ended = this.#run();
  }

  /** The number of tracked objects. */
  get size(): number {
    return this.#objects.size;
  }

  /** Reopens the watch, to check whether an idle server is still reachable (`stats.lastDataMs`). */
  reopen(): void {
    this.#currentWatch?.reopen();
  }

  /** Stops all requests and reports, even during a list. Resolves when no request is in flight. */
  async stop(): Promise<void> {
    this.#objects.stop();
    this.#stopping.abort();
    this.#resolveSynced(false);
    await this.#ended;
  }

  async #run(): Promise<void> {
    const { clock, after } = this.#options;
    const { signal } = this.#stopping;
    if (after !== undefined) await after;
    while (!signal.aborted) {
      const startedMs = clock.now();
      this.#watchedMs = 0;
      const error = await this.#attempt();
      if (signal.aborted) return;
      if ((this.#isCheckDue || this.#currentWatch?.endReason === "reopened") && error === null) continue;
      const lastedMs = clock.now() - startedMs;
      const ms = this.#backoff.nextDelayMs({ lastedMs, watchedMs: this.#watchedMs, ...this.#classifyAttempt(error) });
      await pause({ clock, ms, signal });
    }
  }

  /** Lists if that is due, and watches until the watch ends. Returns the error, or null. Never rejects. */
  async #attempt(): Promise<unknown> {
    try {
      if (this.#reportedUpTo === "") await this.#list();
      else if (this.#isCheckDue) await this.#check();
      if (!this.#stopping.signal.aborted) await this.#watch();
      return null;
    } catch (error) {
      return error;
    }
  }

  /**
   * Checks the watch with a list. If the list fails, the watch resumes from its last version and the check is postponed. Rejects
   * if the server reports that the version has expired.
   */
  async #check(): Promise<void> {
    try {
      await this.#list();
    } catch (error) {
      const failure = asKubernetesError(error);
      this.#isCheckDue = false;
      if (isExpired(failure)) throw error;
      this.stats.failures += 1;
      const pauseMs = Math.min(relistMs, limits.watchHealthyMs * 2 ** this.#checkFailures);
      this.#checkFailures += 1;
      this.#listDueMs = this.#options.clock.now() + Math.max(this.#addJitter(pauseMs), failure.retryAfterMs);
    }
  }

  async #list(): Promise<void> {
    const { client, clock, path, pageItemsMax = limits.kubernetesPageItemsMax } = this.#options;
    const session = this.#objects.beginList(this.#isCheckDue ? this.#reportedUpTo : "");
    const { signal } = this.#stopping;
    const query = { ...this.#query, limit: pageItemsMax };
    const onOversized = () => this.#handleOversized();
    const resourceVersion = await listPages(client, path, { signal, query, onItem: session.addItem, onOversized });
    await session.finish();
    if (signal.aborted) return;
    this.stats.lists += 1;
    if (this.#isCheckDue && this.#reportedUpTo !== "") this.stats.checks += 1;
    this.stats.lastDataMs = clock.now();
    this.#isCheckDue = false;
    this.#checkFailures = 0;
    this.#reportedUpTo = resourceVersion;
    this.#listDueMs = clock.now() + this.#addJitter(relistMs);
    this.#resolveSynced(true);
  }

  /** Adds ±20 % of jitter, so that the reflectors do not all list at once. */
  #addJitter(ms: number): number {
    return ms * (0.8 + this.#options.random() * 0.4);
  }

  /** Rejects if the server returned an error or the connection was lost; resolves if the watch ended in any other way. */
  async #watch(): Promise<void> {
    const { client, clock, path, random } = this.#options;
    const watch = new OpenWatch({ clock, random, parent: this.#stopping.signal, endMs: this.#listDueMs });
    this.#currentWatch = watch;
    this.stats.watches += 1;
    try {
      await client.watch(path, {
        signal: watch.signal,
        query: { ...this.#query, ...watch.query, resourceVersion: this.#reportedUpTo },
        onEvent: (type, object) => this.#handleEvent(type, object),
        onOversized: () => this.#handleOversized(),
        onAlive: () => this.#markAlive(watch),
      });
    } catch (error) {
      if (watch.endReason === "server") throw error;
    } finally {
      watch.release();
      this.#watchedMs = watch.ageMs;
      if (watch.endReason === "idle") this.stats.idleTimeouts += 1;
      if (watch.endReason === "due") this.#isCheckDue = true;
    }
  }

  #markAlive(watch: OpenWatch): void {
    watch.markAlive();
    this.stats.lastDataMs = this.#options.clock.now();
    if (this.#problems.isFailing && watch.ageMs >= limits.watchShortMs) this.#problems.reportRecovery();
  }

  /** Handles one watch event. Throws for an ERROR event. */
  #handleEvent(type: string, object: unknown): void {
    if (type === "ERROR") throw createStatusError({ status: 0, body: object, nowMs: this.#options.clock.now() });
    if (type === "BOOKMARK") this.stats.bookmarks += 1;
    else {
      this.stats.events += 1;
      if (type === "ADDED" || type === "MODIFIED") this.#objects.put(object);
      else if (type === "DELETED") this.#objects.remove(object);
      else this.stats.unreadable += 1;
    }
    const resourceVersion = (object as { metadata?: { resourceVersion?: unknown } } | null)?.metadata?.resourceVersion;
    if (typeof resourceVersion === "string" && resourceVersion !== "") this.#reportedUpTo = resourceVersion;
  }

  /** Classifies how an attempt ended, and decides whether the next attempt must begin with a list. */
  #classifyAttempt(error: unknown): { readonly isError: boolean; readonly retryAfterMs: number } {
    if (error === null) return { isError: false, retryAfterMs: 0 };
    const failure = asKubernetesError(error);
    const { reason, status, retryAfterMs } = failure;
    if (reason === "Disconnected" && this.#watchedMs >= limits.watchShortMs) return { isError: false, retryAfterMs };
    this.stats.failures += 1;
    const hasExpired = isExpired(failure);
    const isStuck = this.#backoff.failures + 1 >= watchFailuresMax;
    if (hasExpired) this.stats.expirations += 1;
    const needsList = hasExpired || reason === "InvalidAnswer" || (isStuck && status >= 400 && status !== 429);
    if (needsList) this.#reportedUpTo = "";
    if (!hasExpired || isStuck) this.#problems.reportFailedRequest(failure);
    return { isError: true, retryAfterMs };
  }

  #handleOversized(): void {
    this.stats.oversized += 1;
    this.#problems.reportObjectError(
      "ObjectTooLarge",
      `an object is larger than ${limits.kubernetesObjectBytesMax} bytes and is ignored`,
    );
  }
}

/** True if the requested resourceVersion or continue token has expired. */
function isExpired({ status, reason }: KubernetesError): boolean {
  return status === 410 || reason === "Expired" || reason === "Gone";
}
