/** A replica is ready when the cluster meets the requirements, the caches are filled and the Lease holder is known. */
const readinessParts = ["cluster", "caches", "lease"] as const;
export type ReadinessPart = (typeof readinessParts)[number];

export interface HealthResponse {
  readonly status: 200 | 503;
  readonly body: string;
}

/** Provides the responses of `/healthz` and `/readyz`. A standby that waits for the Lease is ready: it can take over at once. */
export class HealthProbes {
  /** The parts that are not ready, each with a reason; "" if the part only needs time. */
  readonly #waiting: Map<ReadinessPart, string>;
  #isStopping = false;

  /** `parts` are what this process waits for; empty if it runs without the watcher. */
  constructor(parts: readonly ReadinessPart[] = readinessParts) {
    this.#waiting = new Map(parts.map((it) => [it, ""]));
  }

  markReady(part: ReadinessPart): void {
    this.#waiting.delete(part);
  }

  /** `reason` is something that a person can fix. */
  markNotReady(part: ReadinessPart, reason: string): void {
    this.#waiting.set(part, reason);
  }

  /** Reports the process as not ready, so that it gets no new traffic. */
  stop(): void {
    this.#isStopping = true;
  }

  /** Always 200, because any response proves that the event loop runs. */
  getLiveness(): HealthResponse {
    return { status: 200, body: "ok\n" };
  }

  getReadiness(): HealthResponse {
    if (this.#isStopping) return { status: 503, body: "stopping\n" };
    if (this.#waiting.size === 0) return { status: 200, body: "ok\n" };
    const reasons = [...this.#waiting.values()].filter((it) => it !== "");
    const waiting = `waiting for: ${[...this.#waiting.keys()].join(", ")}`;
    return { status: 503, body: `${[waiting, ...reasons].join("\n")}\n` };
  }
}
