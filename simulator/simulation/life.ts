import type { Clock } from "../../src/clock/clock.ts";

/** The lifetime of one process of the product. The pending work of a dead process never continues. */
export class Life {
  readonly abort = new AbortController();
  /** One promise per process, so its waiters are freed with the process. A shared promise would keep every world in memory. */
  readonly #never = new Promise<never>(() => {});
  /** Later processes have higher numbers. */
  readonly number: number;
  readonly #clock: Clock;
  readonly #onDeath: (why: string) => void;
  #isAlive = true;
  /** True if the process was killed, and did not end by itself. */
  isKilled = false;
  /** Infinity while the process is running. */
  endedMs = Infinity;

  constructor(clock: Clock, onDeath: (why: string) => void, number = 0) {
    this.number = number;
    this.#clock = clock;
    this.#onDeath = onDeath;
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Killed with -9: no shutdown, no last write. */
  die(why: string): void {
    if (!this.#isAlive) return;
    this.#leave();
    this.isKilled = true;
    this.#onDeath(why);
  }

  /** Ends the process and aborts its requests in flight. */
  end(): void {
    this.#leave();
    this.abort.abort();
  }

  #leave(): void {
    this.#isAlive = false;
    this.endedMs = Math.min(this.endedMs, this.#clock.now());
  }

  /** Resolves at once if the process is alive, and never if it is dead. */
  async goOn(): Promise<void> {
    if (!this.#isAlive) await this.#never;
  }

  async sleep(ms: number): Promise<void> {
    await new Promise<void>((resolve) => this.#clock.wakeAt(this.#clock.now() + ms, resolve));
    await this.goOn();
  }

  /** A request without a response. Rejects when the caller aborts. */
  async hang(signal: AbortSignal): Promise<never> {
    if (!signal.aborted) await new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve(), { once: true }));
    await this.goOn();
    throw new Error("given up");
  }

  /** A request in flight. It arrives after `ms`, even if the process has ended. */
  onItsWay(ms: number, arrive: () => void): void {
    this.#clock.wakeAt(this.#clock.now() + ms, arrive);
  }

  async dieHere(why: string): Promise<never> {
    this.die(why);
    return await this.#never;
  }
}
