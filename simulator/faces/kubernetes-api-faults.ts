import type { KubernetesApiRequest } from "./kubernetes-api-request.ts";

/** A fault of one request. */
export type KubernetesApiFault =
  /** The response is this Status, and nothing takes effect. */
  | { readonly kind: "status"; readonly code: number; readonly reason: string; readonly message: string }
  /** 429 as the API server's own limits send it: plain text, with `Retry-After` in seconds. */
  | { readonly kind: "tooManyRequests"; readonly retryAfterSeconds: number }
  /** 410: a Status for a list, an ERROR event for a watch. */
  | { readonly kind: "gone" }
  /** The request is handled after this delay. */
  | { readonly kind: "latency"; readonly ms: number }
  /** The connection is cut before anything takes effect. */
  | { readonly kind: "cut" }
  /** The request takes effect, and the connection is cut before the response. */
  | { readonly kind: "loseAnswer" }
  /** The request is accepted and gets no response. A watch opens and sends nothing, like a half-open connection. */
  | { readonly kind: "silence" }
  /** A watch sends each event with this delay. */
  | { readonly kind: "slowEvents"; readonly ms: number }
  /** A watch sends no bookmarks. */
  | { readonly kind: "noBookmarks" };

/** The faults that apply to a watch when it opens. */
export type WatchFault = Extract<KubernetesApiFault, { kind: "gone" | "silence" | "slowEvents" | "noBookmarks" }>;

export function isWatchFault(fault: KubernetesApiFault | null): fault is WatchFault {
  return fault !== null && ["gone", "silence", "slowEvents", "noBookmarks"].includes(fault.kind);
}

export interface FaultRule {
  readonly fault: KubernetesApiFault;
  /** Default: all requests. */
  readonly when?: (request: KubernetesApiRequest) => boolean;
  /** Default: unlimited. */
  readonly times?: number;
}

/** An open watch, with the faults that can be injected into it. */
export interface OpenWatch {
  cut(): void;
  silence(): void;
  expire(): void;
}

/** The faults that a test injects. Rules are tried in the order in which they were added, and the first match is used. */
export class KubernetesApiFaults {
  readonly #rules: { rule: FaultRule; left: number }[] = [];
  readonly #watches = new Set<OpenWatch>();

  /** Returns a function that removes the rule. */
  add(rule: FaultRule): () => void {
    const entry = { rule, left: rule.times ?? Number.POSITIVE_INFINITY };
    this.#rules.push(entry);
    return () => this.#drop(entry);
  }

  /** Removes all rules. */
  clear(): void {
    this.#rules.length = 0;
  }

  /** Returns the fault for this request, if any, and counts it against the rule's `times`. */
  take(request: KubernetesApiRequest): KubernetesApiFault | null {
    const entry = this.#rules.find(({ rule }) => rule.when?.(request) ?? true);
    if (entry === undefined) return null;
    entry.left -= 1;
    if (entry.left <= 0) this.#drop(entry);
    return entry.rule.fault;
  }

  /** Cuts the connections of all open watches. */
  cutWatches(): void {
    for (const watch of this.#watches) watch.cut();
  }

  /** Open watches stay open but send no more events. */
  silenceWatches(): void {
    for (const watch of this.#watches) watch.silence();
  }

  /** Open watches get an ERROR event 410 and end. */
  expireWatches(): void {
    for (const watch of this.#watches) watch.expire();
  }

  get openWatches(): number {
    return this.#watches.size;
  }

  /** Called by the server to register a watch. The returned function unregisters it. */
  opened(watch: OpenWatch): () => void {
    this.#watches.add(watch);
    return () => this.#watches.delete(watch);
  }

  #drop(entry: { rule: FaultRule; left: number }): void {
    const index = this.#rules.indexOf(entry);
    if (index >= 0) this.#rules.splice(index, 1);
  }
}
