/** Selects the requests for a fault. All given fields must match; an empty object matches every request. */
export interface FaultMatch {
  readonly method?: string;
  /** Matched against the path without the query, `/api/v3` or a trailing slash: `/repos/acme/shop/statuses/…`. */
  readonly path?: RegExp | string;
}

/**
 * A fault of one request.
 * - `resetAfter`: the request takes effect, but the connection is cut before the response, so the client cannot determine the
 *   result.
 * - `latency`: the request takes effect at once, but the response is delayed. Other faults may hit it too.
 * - `hang`: the request has no effect and never gets a response.
 * - `primaryLimit`: on `/graphql` the response is 200 with an error in the body, as on GitHub.
 */
export type FaultKind =
  | { readonly kind: "latency"; readonly latencyMs: number }
  | { readonly kind: "resetBefore" }
  | { readonly kind: "resetAfter" }
  | { readonly kind: "hang" }
  | { readonly kind: "serverError"; readonly status: 500 | 502 | 503 | 504 }
  | { readonly kind: "compareTooLong" }
  | { readonly kind: "primaryLimit"; readonly status?: 403 | 429; readonly resetInSeconds: number }
  | { readonly kind: "secondaryLimit"; readonly status?: 403 | 429; readonly retryAfterSeconds?: number };

export type Fault = FaultKind & {
  readonly match?: FaultMatch;
  /** How many requests the fault affects. Default: unlimited. */
  readonly times?: number;
  /** When the fault ends, in milliseconds since the epoch. */
  readonly untilMs?: number;
};

interface ActiveFault {
  readonly fault: Fault;
  left: number;
}

/** The active faults. A request gets the first matching fault, plus all matching latencies. */
export class Faults {
  readonly #active = new Set<ActiveFault>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Returns a function that removes the fault. */
  add(fault: Fault): () => void {
    const active = { fault, left: fault.times ?? Number.POSITIVE_INFINITY };
    this.#active.add(active);
    return () => this.#active.delete(active);
  }

  clear(): void {
    this.#active.clear();
  }

  /** Returns the faults that hit this request, and counts the hit: a fault with `times: 1` is then over. */
  take(request: { readonly method: string; readonly path: string }): {
    readonly latencyMs: number;
    readonly fault: FaultKind | null;
  } {
    let latencyMs = 0;
    let fault: FaultKind | null = null;
    for (const active of this.#active) {
      if (active.fault.untilMs !== undefined && this.#now() >= active.fault.untilMs) this.#active.delete(active);
      else if (fits(active.fault.match, request)) {
        if (active.fault.kind !== "latency" && fault !== null) continue;
        if (active.fault.kind === "latency") latencyMs += active.fault.latencyMs;
        else fault = active.fault;
        active.left -= 1;
        if (active.left <= 0) this.#active.delete(active);
      }
    }
    return { latencyMs, fault };
  }
}

function fits(match: FaultMatch | undefined, request: { readonly method: string; readonly path: string }): boolean {
  if (match?.method !== undefined && match.method !== request.method) return false;
  if (match?.path === undefined) return true;
  return typeof match.path === "string" ? request.path === match.path : match.path.test(request.path);
}
