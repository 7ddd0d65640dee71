import type { Fetch } from "../../../src/http/guarded-fetch.ts";

export const faults = [401, 403, 404, 429, 500, "a cut body", "silence"] as const;
export type Fault = (typeof faults)[number];

export interface Failure {
  /** As in `FaultyNetwork.requests`. */
  readonly request: string;
  readonly fault: Fault;
}

interface Answer {
  readonly response: Response;
  readonly body: Uint8Array;
}

/**
 * A repository's responses that no report changes, such as its history. Each is requested from the host only once, to save time.
 */
export type KnownAnswers = Map<string, Answer>;
const changing = /\/(status|comments|notes|deployments|check-runs|pipelines)/;

/**
 * A proxy between the product and a host on loopback. It names each request, and makes one of them fail. A request that fails
 * with a status does not reach the host. A request whose response is truncated or withheld does reach it, and the product's
 * signal is ignored.
 */
export class FaultyNetwork {
  /** "POST /repos/acme/shop/statuses/SHA #2" is the second request of its kind. */
  readonly requests: string[] = [];
  /** Requests to which the host has not responded yet. */
  readonly underWay = new Set<Promise<unknown>>();
  readonly #failure: Failure | null;
  readonly #known: KnownAnswers;
  readonly #host: Fetch;

  constructor(failure: Failure | null, { known, host }: { known: KnownAnswers; host: Fetch }) {
    this.#host = host;
    this.#failure = failure;
    this.#known = known;
  }

  readonly fetch: Fetch = async (input, init = {}) => {
    const { url } = new Request(input);
    if (new URL(url).hostname !== "127.0.0.1") throw new Error(`${url} is not on loopback`);
    const fault = this.#name(url, init) === this.#failure?.request ? this.#failure.fault : null;
    if (typeof fault === "number") return Response.json({ message: "said by the test" }, { status: fault });
    const answering = this.#ask(url, init);
    this.underWay.add(answering);
    const { response, body } = await answering.finally(() => this.underWay.delete(answering));
    if (fault === "silence") return await new Promise<never>(() => {});
    if (body.length === 0) return new Response(null, response);
    return new Response(fault === "a cut body" ? halfOf(body) : body, response);
  };

  async #ask(url: string, init: RequestInit): Promise<Answer> {
    const isConstant = (init.method ?? "GET") === "GET" && !changing.test(url);
    const key = `${url} ${new Headers(init.headers).get("if-none-match")}`;
    const known = isConstant ? this.#known.get(key) : undefined;
    if (known !== undefined) return known;
    const response = await this.#host(url, { ...init, signal: null });
    const answer = { response, body: await response.bytes() };
    if (isConstant && response.ok) this.#known.set(key, answer);
    return answer;
  }

  #name(url: string, { method = "GET" }: RequestInit): string {
    const path = new URL(url).pathname.replaceAll(/[0-9a-f]{40}/g, "SHA").replaceAll(/(?<=\/)\d+(?=\/|$)/g, "ID");
    const kind = `${method} ${path} #`;
    const name = `${kind}${this.requests.filter((it) => it.startsWith(kind)).length + 1}`;
    this.requests.push(name);
    return name;
  }
}

/** A body whose connection breaks in the middle. */
function halfOf(body: Uint8Array): ReadableStream<Uint8Array> {
  return new ReadableStream({
    start: (stream) => stream.enqueue(body.slice(0, body.length / 2)),
    pull: (stream) => stream.error(new TypeError("terminated")),
  });
}
