import type { CoreEffect } from "../core/state/core-effect.ts";
import type { CoreState } from "../core/state/core-state.ts";
import { getReportedFailure } from "../core/delivery/storage/reported-failure.ts";
import { stuckCauses, hasOutstandingReport } from "../core/active-rules/stuck-reports.ts";
import { type CoreInput, getNextStepMs, step } from "../core/step.ts";
import type { Actor } from "./actor.ts";
import type { Clock } from "../clock/clock.ts";

/** The longest wait for `idle` after `drain`: from SIGTERM to exit 0. Kubernetes kills after 30 s. */
export const shutdownTimeoutMs = 10_000;

interface EngineOptions {
  readonly state: CoreState;
  readonly clock: Clock;
  readonly actor: Actor;
  /** Runs a step after the current work has finished; by default when the event loop is free. */
  readonly schedule?: (runStep: () => void) => void;
}

/**
 * The main loop: takes inputs, lets the core decide, performs the effects, and feeds their results back. The core never awaits. A
 * step runs as soon as the event loop is free and takes all waiting inputs, so a burst of changes is evaluated once.
 */
export class Engine {
  readonly #state: CoreState;
  readonly #clock: Clock;
  readonly #actor: Actor;
  readonly #schedule: (runStep: () => void) => void;
  /** Waiting inputs. Bounded by the reflectors' limit for one turn of the event loop, plus one result for each effect. */
  #inputs: CoreInput[] = [];
  #isStepScheduled = false;
  readonly #inFlight = { workloads: 0, others: 0 };
  #cancelWake: () => void = () => {};
  #idleWaiters: (() => void)[] = [];
  #isStopped = false;
  #isDraining = false;

  constructor({ state, clock, actor, schedule = setImmediate }: EngineOptions) {
    this.#state = state;
    this.#clock = clock;
    this.#actor = actor;
    this.#schedule = schedule;
  }

  /** Hands an input to the core. After `stop` inputs are ignored: the next Lease holder starts from the stored state. */
  feed(input: CoreInput): void {
    if (this.#isStopped) return;
    this.#inputs.push(input);
    this.#scheduleStep();
  }

  /** Resolves when no input is waiting and no effect is running. Does not wait for timers. */
  async idle(): Promise<void> {
    if (this.#isStopped || !this.#isBusy()) return;
    await new Promise<void>((resolve) => this.#idleWaiters.push(resolve));
  }

  /** Counts all streams, those with a message to send, and those that fail to send. */
  countStreams(): { readonly total: number; readonly pending: number; readonly failing: number } {
    const streams = [...this.#state.delivery.streams.values()];
    return {
      total: streams.length,
      pending: streams.filter(hasOutstandingReport).length,
      failing: streams.filter((it) => getReportedFailure(this.#state.delivery, it) !== "").length,
    };
  }

  /** Counts the streams whose report is overdue, for every cause. */
  countStuckStreams(): ReadonlyMap<string, number> {
    const byCause = Map.groupBy(this.#state.delivery.streams.values(), (it) => it.stuck?.cause);
    return new Map(stuckCauses.map((cause) => [cause, byCause.get(cause)?.length ?? 0]));
  }

  /**
   * Begins the shutdown. No more messages or queries are sent. Decisions are stored at once, and so are the results of running
   * effects. `idle` resolves when everything is stored, however many retries that takes.
   */
  drain(): void {
    this.#isDraining = true;
    this.feed({ kind: "flush" });
  }

  /** Takes no more inputs and performs no more effects. */
  stop(): void {
    this.#isStopped = true;
    this.#inputs = [];
    this.#cancelWake();
    this.#notifyIfIdle();
  }

  #scheduleStep(): void {
    if (this.#isStepScheduled || this.#isStopped) return;
    this.#isStepScheduled = true;
    this.#schedule(() => {
      this.#isStepScheduled = false;
      if (!this.#isStopped) this.#runStep();
    });
  }

  #runStep(): void {
    const inputs = this.#inputs;
    this.#inputs = [];
    if (this.#clock.aheadMs !== undefined) inputs.push({ kind: "clock", aheadMs: this.#clock.aheadMs() });
    const now = this.#clock.now();
    const effects = step(this.#state, inputs, now);
    for (const effect of effects) this.#perform(effect);
    this.#cancelWake();
    const next = getNextStepMs(this.#state);
    if (next <= now) this.#scheduleStep();
    this.#cancelWake = next <= now || next === Infinity ? () => {} : this.#clock.wakeAt(next, () => this.#scheduleStep());
    this.#notifyIfIdle();
  }

  #perform(effect: CoreEffect): void {
    // A message that is not sent now is sent by the next process: its intent is stored.
    if (this.#isDraining && ["send", "ask", "takeOver", "readWorkloads", "checkSecrets"].includes(effect.kind)) return;
    void this.#executeEffect(effect);
  }

  /** The actor never rejects, so every effect returns a result. */
  async #executeEffect(effect: CoreEffect): Promise<void> {
    const counter = effect.kind === "readWorkloads" ? "workloads" : "others";
    this.#inFlight[counter] += 1;
    const result = await this.#actor.perform(effect, this.#state);
    this.#inFlight[counter] -= 1;
    if (result !== null) this.feed(result);
    this.#notifyIfIdle();
  }

  /** During shutdown an unwritten Delivery counts as busy, so that `idle` waits for the retry of a failed write. */
  #isBusy(): boolean {
    if (this.#isDraining && this.#state.delivery.unwritten.size > 0) return true;
    // A downstream cluster that hangs must not delay the shutdown, and with it the next holder of the Lease.
    if (!this.#isDraining && this.#inFlight.workloads > 0) return true;
    return this.#inputs.length > 0 || this.#isStepScheduled || this.#inFlight.others > 0;
  }

  #notifyIfIdle(): void {
    if (this.#isBusy() && !this.#isStopped) return;
    const waiting = this.#idleWaiters;
    this.#idleWaiters = [];
    for (const resolve of waiting) resolve();
  }
}
