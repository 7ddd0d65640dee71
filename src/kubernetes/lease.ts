import type { Clock } from "../clock/clock.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import type { KubernetesClient } from "./client.ts";
import { Deadline } from "../clock/deadline.ts";
import { KubernetesError, hasStatus, nullIfNotFound } from "./kubernetes-error.ts";
import { isLeaseFree, type LeaseObject, buildLeaseObject, type ObservedLease, observeLease } from "./lease-object.ts";
import { pause } from "../clock/pause.ts";
import { toResourcePath } from "./resource-path.ts";
import { resources } from "./resources.ts";

/**
 * client-go's defaults. A holder loses the Lease if it does not renew it within the duration, and stops work at the earlier renew
 * deadline.
 */
export const leaseDurationMs = 15_000;
export const leaseRenewDeadlineMs = 10_000;
const leaseRetryMs = 2_000;

/** The requests to the API server that an election needs. */
export type LeaseClient = Pick<KubernetesClient, "get" | "create" | "replace">;

export interface LeaseOptions {
  readonly client: LeaseClient;
  /** A monotonic clock (`steadyClock`). Otherwise a standby would acquire the Lease too early if its time is set forward. */
  readonly clock: Clock;
  /**
   * Wall-clock time in milliseconds since the epoch; `clock` by default. It is written into the Lease for people to read. It also
   * counts the time that a machine was suspended, which the monotonic clock does not.
   */
  readonly dateMs?: () => number;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  readonly namespace: string;
  /** One for each shard. */
  readonly name: string;
  /** Unique to this process: the host name and a random part. */
  readonly identity: string;
  /** Information from the holder for those who read the Lease. It is called for each write. */
  readonly getAnnotations?: () => Readonly<Record<string, string>>;
  /** Called when we acquire the Lease. We may write and send only until it is lost, which aborts `held`. */
  readonly onAcquired: (held: AbortSignal) => void;
  /** Called when a problem keeps us out of the election. Not repeated for the same problem until a round succeeds. */
  readonly onProblem: (problem: { readonly code: string; readonly message: string }) => void;
  /** For tests; `defaultDurations` by default. */
  readonly durations?: LeaseDurations;
}

export interface LeaseDurations {
  readonly durationMs: number;
  readonly renewDeadlineMs: number;
  readonly retryMs: number;
}

const defaultDurations: LeaseDurations = {
  durationMs: leaseDurationMs,
  renewDeadlineMs: leaseRenewDeadlineMs,
  retryMs: leaseRetryMs,
};

/**
 * Leader election with a Lease, by client-go's rules:
 * - A replica may acquire a Lease that it has seen unchanged for the whole duration, by its own clock.
 * - The holder counts from before it sent its renewal. It gives up well before the duration ends, even if a renewal hangs.
 * - Clocks of different machines are never compared.
 */
export class Lease {
  readonly #options: LeaseOptions;
  readonly #durations: LeaseDurations;
  readonly #path: string;
  readonly #stopping = new AbortController();
  readonly #ended: Promise<void>;
  /** The Lease as last read or written; null if it does not exist or must be read again. */
  #stored: LeaseObject | null = null;
  #observed: ObservedLease | null = null;
  #held: AbortController | null = null;
  #heldUntilMs = 0;
  /** `#heldUntilMs` in wall-clock time. */
  #heldUntilDateMs = 0;
  #cancelExpiry: () => void = () => {};
  #lastProblemCode = "";
  #isKnown = false;

  /** Joins the election immediately. */
  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#durations = options.durations ?? defaultDurations;
    this.#path = toResourcePath(resources.leases, options);
    this.#ended = this.#run();
  }

  /** True once the holder is known, whether it is this process or another. */
  get isKnown(): boolean {
    return this.#isKnown;
  }

  /** Also false if the Lease has expired but the expiry timer has not run yet, as happens after the process was suspended. */
  get isHeld(): boolean {
    return this.#held !== null && this.#options.clock.now() < this.#heldUntilMs && this.#dateMs() < this.#heldUntilDateMs;
  }

  /** Until when we may write, by our clock; 0 if we do not hold it. */
  get heldUntilMs(): number {
    return this.#held === null ? 0 : this.#heldUntilMs;
  }

  /** The last known holder; "" if there is none. */
  get holder(): string {
    return this.#observed?.holder ?? "";
  }

  /**
   * Throws unless this process holds the Lease, and gives it up if it has expired. Call this right before sending. A timer gives it
   * up too, but after a machine was suspended, waiting I/O is handled before any timer.
   */
  assertHeld(): void {
    if (this.isHeld) return;
    this.#stepDown();
    throw new Error(`this replica does not hold the Lease ${this.#options.namespace}/${this.#options.name}, so it sends nothing`);
  }

  /** Aborts `held`, leaves the election and releases the Lease, so that the next holder need not wait. Never rejects. */
  async stop(): Promise<void> {
    const wasHeld = this.isHeld;
    this.#stopping.abort();
    this.#stepDown();
    await this.#ended;
    if (wasHeld) await this.#release();
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#options;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      await this.#runRound();
      // Jitter keeps two waiting replicas from colliding in every round.
      await pause({ clock, ms: this.#durations.retryMs * (1 + random() * 0.2), signal });
    }
  }

  /** Reads the Lease, and acquires or renews it if that is allowed. Never rejects. */
  async #runRound(): Promise<void> {
    const { clock } = this.#options;
    const afterMs = this.#getRoundTimeoutMs();
    const deadline = new Deadline({ clock, parent: this.#stopping.signal, afterMs });
    try {
      // The holder renews without reading first. On a conflict it reads at once: an aborted renewal may have taken effect.
      const isWritten = this.isHeld && this.#stored !== null && (await this.#acquireOrRenew(deadline.signal));
      if (!isWritten) await this.#readAndAcquire(deadline.signal);
      this.#isKnown = true;
      this.#lastProblemCode = "";
    } catch (error) {
      this.#report(deadline.isExpired ? new Error(`no response within ${afterMs} ms`) : error);
    } finally {
      deadline.release();
    }
  }

  async #readAndAcquire(signal: AbortSignal): Promise<void> {
    const requestedMs = this.#options.clock.now();
    this.#observe(await this.#read(signal), requestedMs);
    // A deleted Lease may have had another holder since our term ended.
    const isOurs = this.#observed?.holder === this.#options.identity && (this.#stored !== null || this.isHeld);
    if (isOurs || isLeaseFree(this.#observed, this.#options.clock.now())) await this.#acquireOrRenew(signal);
    else this.#stepDown();
  }

  /** A round gets half of the renew deadline. If a connection hangs, there is time to retry on another. */
  #getRoundTimeoutMs(): number {
    const remainingMs = this.#heldUntilMs - this.#options.clock.now();
    const halfMs = this.#durations.renewDeadlineMs / 2;
    return this.#held !== null && remainingMs > 0 ? Math.min(remainingMs, halfMs) : halfMs;
  }

  async #read(signal: AbortSignal): Promise<LeaseObject | null> {
    return (await this.#options.client.get(this.#path, { signal }).catch(nullIfNotFound)) as LeaseObject | null;
  }

  #observe(stored: LeaseObject | null, requestedMs: number): void {
    this.#stored = stored;
    this.#observed = observeLease(this.#observed, stored, { requestedMs, nowMs: this.#options.clock.now() });
  }

  /** Returns false on a conflict: another replica was faster, or the Lease was edited. */
  async #acquireOrRenew(signal: AbortSignal): Promise<boolean> {
    const { client, clock, namespace, name, identity, getAnnotations } = this.#options;
    const stored = this.#stored;
    const sentMs = clock.now();
    const nowMs = this.#dateMs();
    const desired = buildLeaseObject(stored, {
      namespace,
      name,
      identity,
      annotations: getAnnotations?.(),
      durationMs: this.#durations.durationMs,
      nowMs,
    });
    try {
      const written =
        stored === null
          ? await client.create(toResourcePath(resources.leases, { namespace }), desired, { signal })
          : await client.replace(this.#path, desired, { signal });
      this.#observe(written as LeaseObject, sentMs);
      this.#hold({ sentMs, sentDateMs: nowMs });
      return true;
    } catch (error) {
      this.#stored = null;
      if (hasStatus(error, 409)) return false;
      throw error;
    }
  }

  #dateMs(): number {
    return this.#options.dateMs?.() ?? this.#options.clock.now();
  }

  /** Holds the Lease until the renew deadline, counted from when the request was sent. */
  #hold({ sentMs, sentDateMs }: { sentMs: number; sentDateMs: number }): void {
    const { clock, onAcquired } = this.#options;
    const untilMs = sentMs + this.#durations.renewDeadlineMs;
    if (this.#stopping.signal.aborted || clock.now() >= untilMs) return;
    // A Lease that expired while the request was in flight is lost, even if its timer has not run yet.
    if (!this.isHeld) this.#stepDown();
    this.#heldUntilMs = untilMs;
    this.#heldUntilDateMs = sentDateMs + this.#durations.renewDeadlineMs;
    this.#cancelExpiry();
    this.#cancelExpiry = clock.wakeAt(untilMs, () => this.#stepDown());
    if (this.#held !== null) return;
    this.#held = new AbortController();
    onAcquired(this.#held.signal);
  }

  #stepDown(): void {
    this.#cancelExpiry();
    this.#heldUntilMs = 0;
    const held = this.#held;
    this.#held = null;
    held?.abort();
  }

  async #release(): Promise<void> {
    const { client, clock, identity } = this.#options;
    const deadline = new Deadline({ clock, parent: new AbortController().signal, afterMs: this.#durations.retryMs });
    try {
      const stored = await this.#read(deadline.signal);
      if (stored === null || stored.spec?.holderIdentity !== identity) return;
      const spec = { ...stored.spec, holderIdentity: "", leaseDurationSeconds: 1 };
      await client.replace(this.#path, { ...stored, spec }, { signal: deadline.signal });
    } catch (error) {
      this.#report(error);
    } finally {
      deadline.release();
    }
  }

  #report(error: unknown): void {
    const { code, message } =
      error instanceof KubernetesError ? error : { code: "LeaseNotReached", message: getErrorMessage(error) };
    if (code === this.#lastProblemCode || this.#stopping.signal.aborted) return;
    this.#lastProblemCode = code;
    this.#options.onProblem({ code, message: `Lease ${this.#options.namespace}/${this.#options.name}: ${message}` });
  }
}
