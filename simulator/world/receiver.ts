/** One request as a webhook's receiver got it. Header names are lower case. */
export interface ReceivedRequest {
  readonly atMs: number;
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The response's status code; 0 until there is a response. It stays 0 if the connection was cut first. */
  readonly status: number;
}

/**
 * - `ok`: responds with 204. `slow` does so after a delay.
 * - `refuse`: refuses connections.
 * - `hang`: reads the request and never responds.
 * - `status`: responds with this status, and the optional `Retry-After` and body.
 * - `resetBefore`, `resetAfter`: cuts the connection before or after reading the request.
 * - `garbage`: responds with data that is not HTTP.
 * - `endless`: responds with 200 and a body that never ends.
 */
export type ReceiverBehaviour =
  | { readonly kind: "ok" }
  | { readonly kind: "refuse" }
  | { readonly kind: "hang" }
  | { readonly kind: "slow"; readonly latencyMs: number }
  | {
      readonly kind: "status";
      readonly status: number;
      readonly retryAfterSeconds?: number;
      readonly location?: string;
      readonly body?: string;
    }
  | { readonly kind: "resetAfter" }
  | { readonly kind: "resetBefore" }
  | { readonly kind: "garbage" }
  | { readonly kind: "endless" };

/** A webhook receiver: its received requests and its behaviour. Its HTTP server is `faces/webhook-receiver.ts`. */
export class ReceiverWorld {
  readonly now: () => number;
  /** Every request whose body was read, in order of arrival. */
  readonly requests: ReceivedRequest[] = [];
  readonly #requestListeners = new Set<(request: ReceivedRequest) => void>();
  readonly #behaviourListeners = new Set<() => void>();
  #behaviour: ReceiverBehaviour = { kind: "ok" };
  readonly #next: ReceiverBehaviour[] = [];

  constructor(now: () => number) {
    this.now = now;
  }

  /** The behaviour from now on. */
  behave(behaviour: ReceiverBehaviour): void {
    this.#behaviour = behaviour;
    this.#next.length = 0;
    for (const listener of this.#behaviourListeners) listener();
  }
  /** Queues one behaviour for each of the next requests. Afterwards `behave` applies again. `refuse` cannot be queued. */
  behaveNext(...behaviours: readonly Exclude<ReceiverBehaviour, { kind: "refuse" }>[]): void {
    this.#next.push(...behaviours);
  }
  get behaviour(): ReceiverBehaviour {
    return this.#behaviour;
  }
  /** The behaviour for this request. Consumes one entry from `behaveNext`, if any. */
  takeBehaviour(): ReceiverBehaviour {
    return this.#next.shift() ?? this.#behaviour;
  }

  /** Requests that got a 2xx response. */
  accepted(): readonly ReceivedRequest[] {
    return this.requests.filter(({ status }) => status >= 200 && status < 300);
  }

  /** Records an incoming request. The returned function records the response's status (0 for no response). */
  arrived(request: Omit<ReceivedRequest, "status">): (status: number) => void {
    const record = { ...request, status: 0 };
    this.requests.push(record);
    return (status) => {
      record.status = status;
      for (const listener of this.#requestListeners) listener(record);
    };
  }
  /** Calls `listener` when a request gets its response or its connection is cut, until the returned function is called. */
  onRequest(listener: (request: ReceivedRequest) => void): () => void {
    this.#requestListeners.add(listener);
    return () => this.#requestListeners.delete(listener);
  }
  onBehaviour(listener: () => void): () => void {
    this.#behaviourListeners.add(listener);
    return () => this.#behaviourListeners.delete(listener);
  }
}

export function createReceiverWorld(options: { readonly now: () => number }): ReceiverWorld {
  return new ReceiverWorld(options.now);
}
