import type { NotificationReport, NotificationWarning } from "../../core/state/core-effect.ts";
import { computeBackoffMs } from "../../core/delivery/stream/backoff.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import type { Clock } from "../../clock/clock.ts";
import type { KubernetesEventInput, KubernetesEvents } from "../../kubernetes/kubernetes-events.ts";
import type { NotificationStatusWriter } from "../../kubernetes/notification-status.ts";
import { KeyedQueue } from "../../clock/keyed-queue.ts";
import { pause } from "../../clock/pause.ts";
import type { Log } from "../../telemetry/log.ts";
import type { Metrics } from "../../telemetry/metrics.ts";

/**
 * The backoff range for a failed status write. An API server outage is usually short, but a missing permission needs a manual
 * fix.
 */
const statusRetryMinMs = 1_000;
const statusRetryMaxMs = 300_000;
/** Each write in flight has a connection. With thousands of them, the request that renews the Lease would time out. */
const writesInFlightMax = 16;

export interface ReporterOptions {
  readonly clock: Clock;
  readonly statuses: NotificationStatusWriter;
  readonly events: KubernetesEvents;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly signal: AbortSignal;
}

/** A write of a Notification's status that is in flight or waiting for a retry. */
interface PendingWrite {
  /** The newest report that arrived in the meantime. */
  next: NotificationReport | null;
  cancelBackoff: () => void;
}

/**
 * Writes reports to the status of Notifications: one write at a time per Notification, always with the newest report. Problems
 * also become Warning events. A failed write is retried, because the core does not repeat an unchanged report.
 */
export class Reporter {
  readonly #options: ReporterOptions;
  readonly #pending = new Map<string, PendingWrite>();
  readonly #writes = new Set<Promise<void>>();
  readonly #lanes = new KeyedQueue();
  #lane = 0;

  constructor(options: ReporterOptions) {
    this.#options = options;
  }

  /** Queues the report and returns immediately. */
  report(report: NotificationReport): void {
    const key = JSON.stringify(report.notification);
    const pendingWrite = this.#pending.get(key);
    if (pendingWrite === undefined) {
      const write = this.#write(key, report).finally(() => this.#writes.delete(write));
      this.#writes.add(write);
      return;
    }
    pendingWrite.next = report;
    pendingWrite.cancelBackoff();
  }

  /** Resolves when the reports so far are written. */
  async idle(): Promise<void> {
    await Promise.all(this.#writes);
  }

  /** Queues a Warning event and returns immediately. */
  warn({ code, message, ...subject }: NotificationWarning): void {
    void this.#enqueue(() => this.#writeEvent({ ...subject, type: "Warning", reason: code, action: "Deliver", note: message }));
  }

  /** Queues a write. Returns false without writing if the Lease term has ended before the write starts. */
  #enqueue(write: () => Promise<boolean>): Promise<boolean> {
    this.#lane = (this.#lane + 1) % writesInFlightMax;
    return this.#lanes.run(String(this.#lane), async () => !this.#options.signal.aborted && (await write()));
  }

  async #write(key: string, first: NotificationReport): Promise<void> {
    const { signal } = this.#options;
    const pendingWrite: PendingWrite = { next: null, cancelBackoff: () => {} };
    this.#pending.set(key, pendingWrite);
    let failures = 0;
    for (let report: NotificationReport | null = first; report !== null && !signal.aborted;) {
      const isWritten = await this.#enqueue(this.#tryWrite.bind(this, report));
      failures = isWritten ? 0 : failures + 1;
      if (!isWritten && pendingWrite.next === null) await this.#waitForRetry(pendingWrite, { key, failures });
      report = pendingWrite.next ?? (isWritten ? null : report);
      pendingWrite.next = null;
    }
    this.#pending.delete(key);
  }

  async #tryWrite(report: NotificationReport): Promise<boolean> {
    const { statuses, log, signal } = this.#options;
    try {
      await statuses.write(report, signal);
      await this.#writeWarnings(report);
      return true;
    } catch (error) {
      log.warn({ error, notification: report.notification }, "the Notification's status could not be written; retrying");
      return false;
    }
  }

  /** Waits until the retry is due, a newer report arrives, or the term ends. */
  async #waitForRetry(pendingWrite: PendingWrite, { key, failures }: { key: string; failures: number }): Promise<void> {
    const { clock, signal } = this.#options;
    const superseded = new AbortController();
    pendingWrite.cancelBackoff = () => superseded.abort();
    const ms = computeBackoffMs(failures, key, { minMs: statusRetryMinMs, maxMs: statusRetryMaxMs });
    await pause({ clock, ms, signal: AbortSignal.any([signal, superseded.signal]) });
  }

  async #writeWarnings({ notification, uid, problems, warnings = [], failing }: NotificationReport): Promise<void> {
    const problem = problems[0] ?? warnings[0];
    const warning = { notification, uid, type: "Warning" } as const;
    if (problem !== undefined)
      await this.#writeEvent({ ...warning, reason: problem.code, action: "Validate", note: formatProblem(problem) });
    if (failing === null || failing.code === "Retrying") return;
    const { code, message } = failing;
    const isNew = await this.#writeEvent({ ...warning, reason: code, action: "Deliver", note: message });
    if (isNew) this.#options.log.warn({ notification, code, reason: message }, "the Notification cannot deliver");
  }

  /** Returns false if the same event was written recently. */
  async #writeEvent(event: KubernetesEventInput): Promise<boolean> {
    const { events, metrics, signal } = this.#options;
    const outcome = await events.write(event, signal);
    if (outcome !== "duplicate") metrics.count("signalman_kubernetes_events_total", { outcome });
    return outcome !== "duplicate";
  }
}
