import type { CoreEffect } from "../core/state/core-effect.ts";
import type { CoreState } from "../core/state/core-state.ts";
import { reportedFailureOf } from "../core/delivery/storage/reported-failure.ts";
import { isUnwritten } from "../core/delivery/stream/part.ts";
import { isPending } from "../core/delivery/stream/stream.ts";
import { type CoreInput, dueMs, step } from "../core/step.ts";
import type { Actor } from "./actor.ts";
import type { Clock } from "../clock/clock.ts";

/**
 * The loop: takes inputs, lets the core decide, performs the effects, feeds back what came of them. The core never awaits; this drives it.
 *
 * Inputs that arrive while a turn is due are taken together: a burst of changes is judged once. A turn runs as soon as the event loop is free.
 */
export class Engine {
  readonly #state: CoreState;
  readonly #clock: Clock;
  readonly #actor: Actor;
  readonly #schedule: (turn: () => void) => void;
  /** Waiting inputs. Bounded by what the reflectors may hand over in one turn of the event loop, and by one answer for each effect. */
  #inputs: CoreInput[] = [];
  #isTurnDue = false;
  #inFlight = 0;
  #cancelWake: () => void = () => {};
  #idle: (() => void)[] = [];
  #isStopped = false;
  #isDraining = false;

  /** `schedule`: runs a turn as soon as what goes on has come to rest; by default when the event loop is free. */
  constructor({
    state,
    clock,
    actor,
    schedule = setImmediate,
  }: {
    state: CoreState;
    clock: Clock;
    actor: Actor;
    schedule?: (turn: () => void) => void;
  }) {
    this.#state = state;
    this.#clock = clock;
    this.#actor = actor;
    this.#schedule = schedule;
  }

  /** Hands an input to the core. After `stop` it is ignored: what was stored speaks for it. */
  feed(input: CoreInput): void {
    if (this.#isStopped) return;
    this.#inputs.push(input);
    this.#scheduleTurn();
  }

  /** Resolves once no input waits and no effect is out. What only time can bring is not waited for. */
  async idle(): Promise<void> {
    if (this.#isStopped || !this.#isBusy()) return;
    await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  /** When the core has something to do though nothing happens; Infinity where never. */
  dueMs(): number {
    return dueMs(this.#state);
  }

  /** How many streams there are, have something to say, and cannot say it. */
  streams(): { readonly total: number; readonly pending: number; readonly failing: number } {
    const streams = [...this.#state.delivery.streams.values()];
    return {
      total: streams.length,
      pending: streams.filter(isPending).length,
      failing: streams.filter((it) => reportedFailureOf(this.#state.delivery, it) !== "").length,
    };
  }

  /**
   * Shutdown: nothing more is sent or asked; what was decided is written at once, and so is what comes of the effects that are out. `idle` resolves
   * when that is done, however often a write has to be tried.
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
    this.#settleIdle();
  }

  #scheduleTurn(): void {
    if (this.#isTurnDue || this.#isStopped) return;
    this.#isTurnDue = true;
    this.#schedule(() => {
      this.#isTurnDue = false;
      if (!this.#isStopped) this.#turn();
    });
  }

  #turn(): void {
    const inputs = this.#inputs;
    this.#inputs = [];
    if (this.#clock.aheadMs !== undefined) inputs.push({ kind: "clock", aheadMs: this.#clock.aheadMs() });
    const now = this.#clock.now();
    const effects = step(this.#state, inputs, now);
    for (const effect of effects) this.#perform(effect);
    this.#cancelWake();
    const next = dueMs(this.#state);
    if (next <= now) this.#scheduleTurn();
    this.#cancelWake = next <= now || next === Infinity ? () => {} : this.#clock.wakeAt(next, () => this.#scheduleTurn());
    this.#settleIdle();
  }

  #perform(effect: CoreEffect): void {
    // A message that is not sent now is sent by the next process: its intent is stored.
    if (this.#isDraining && (effect.kind === "send" || effect.kind === "ask" || effect.kind === "takeOver")) return;
    this.#inFlight += 1;
    void this.#learn(this.#actor.perform(effect, this.#state));
  }

  /** An actor never rejects: every effect is answered. */
  async #learn(performed: Promise<CoreInput | null>): Promise<void> {
    const answer = await performed;
    this.#inFlight -= 1;
    if (answer !== null) this.feed(answer);
    this.#settleIdle();
  }

  /** A write that failed is tried again after a pause: who ends waits for that. */
  #isBusy(): boolean {
    if (this.#isDraining && [...this.#state.delivery.parts].some(isUnwritten)) return true;
    return this.#inputs.length > 0 || this.#isTurnDue || this.#inFlight > 0;
  }

  #settleIdle(): void {
    if (this.#isBusy() && !this.#isStopped) return;
    const waiting = this.#idle;
    this.#idle = [];
    for (const resolve of waiting) resolve();
  }
}
