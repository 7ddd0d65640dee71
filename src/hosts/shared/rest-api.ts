import { hash } from "node:crypto";
import type { z } from "zod";
import { parseJson } from "../../core/fleet/raw-value.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { HostResponseError } from "./response-error.ts";
import type { RestCache } from "./rest-cache.ts";
import { formatHostError } from "./request-errors.ts";

export type RestQuery = Readonly<Record<string, string>>;

export interface Paging {
  /** The query parameter that selects the largest page size. */
  readonly size: RestQuery;
  /** `onPage` counts the items of this page, `seen` those of all pages so far. */
  hasNext(headers: Headers, counts: { readonly onPage: number; readonly seen: number }): boolean;
}

interface Connection {
  readonly apiUrl: string;
  readonly token: string;
  readonly fetch: Fetch;
  readonly signal: AbortSignal;
  readonly cache: RestCache;
  readonly paging: Paging;
}

const pagesMax = 100;

/**
 * A client for a JSON API with a token. Responses are validated, to detect another kind of server. Rejects with
 * `HostResponseError`.
 */
export class RestApi {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  async get<Body>(path: string, schema: z.ZodType<Body>, query: RestQuery = {}): Promise<Body> {
    return await this.#read(await this.#get(path, query), schema);
  }

  /** Like `get`, for a plain text response. It is requested uncompressed, so that the response size limit bounds the text. */
  async getText(path: string, isExpected: (text: string) => boolean): Promise<string> {
    const response = await this.#get(path, {}, { accept: "text/plain", "accept-encoding": "identity" });
    if (!response.ok) await this.#json(response);
    const text = await response.text();
    if (!isExpected(text)) throw new HostResponseError(response, "unexpected response body", "wrongServer");
    return text;
  }

  /** Like `get`, but the response may be up to a minute old. */
  async getCached<Body>(path: string, schema: z.ZodType<Body>): Promise<Body> {
    const { cache, apiUrl, token } = this.#connection;
    return await cache.getOrLoad(hash("sha256", `${token} ${apiUrl}${path}`), () => this.get(path, schema));
  }

  async *list<Item>(path: string, schema: z.ZodType<readonly Item[]>, query: RestQuery = {}): AsyncIterable<Item> {
    const { paging } = this.#connection;
    let seen = 0;
    for (let page = 1; page <= pagesMax; page += 1) {
      const response = await this.#get(path, { ...query, ...paging.size, page: String(page) });
      const items = await this.#read(response, schema);
      yield* items;
      seen += items.length;
      if (!paging.hasNext(response.headers, { onPage: items.length, seen })) return;
    }
  }

  /** Returns the id of what was written. */
  async write(method: "POST" | "PUT" | "PATCH", path: string, body: object): Promise<number> {
    const { apiUrl, cache } = this.#connection;
    const headers = { "content-type": "application/json" };
    const response = await this.#send(apiUrl + path, { method, body: JSON.stringify(body), headers });
    if (isRedirect(response) || response.status === 405) {
      // The next try looks up the repository's new name.
      cache.clear();
      await response.body?.cancel();
      throw new HostResponseError(response, "the repository has moved, or a proxy does not accept write requests", "transient");
    }
    const { id } = ((await this.#json(response)) ?? {}) as { id?: unknown };
    if (typeof id !== "number") throw new Error("the response to a write request has no ID");
    return id;
  }

  /** Runs `work` after all earlier work with this key. */
  async withLock<Result>(key: string, work: () => Promise<Result>): Promise<Result> {
    return await this.#connection.cache.locks.run(`${this.#connection.apiUrl} ${key}`, work);
  }

  /** Follows the redirect of a renamed repository, but only within the API: the token must go nowhere else. */
  async #get(path: string, query: RestQuery, headers: RestQuery = {}): Promise<Response> {
    const { apiUrl } = this.#connection;
    const url = new URL(apiUrl + path);
    for (const [name, value] of Object.entries(query)) url.searchParams.append(name, value);
    const response = await this.#send(url.href, { headers });
    if (!isRedirect(response)) return response;
    await response.body?.cancel();
    const to = URL.parse(response.headers.get("location") ?? "", url.href);
    if (to?.href.startsWith(`${apiUrl}/`) === true) return await this.#send(to.href, { headers });
    throw new HostResponseError(response, `a redirect to ${to?.origin ?? "another URL"}, which is not followed`, "wrongServer");
  }

  async #send(
    url: string,
    request: { readonly method?: string; readonly body?: string; readonly headers: RestQuery },
  ): Promise<Response> {
    const { fetch, token, signal } = this.#connection;
    return await fetch(url, {
      ...request,
      headers: {
        accept: "application/json",
        authorization: `Bearer ${token}`,
        "user-agent": "signalman",
        ...request.headers,
      },
      redirect: "manual",
      signal,
    });
  }

  async #read<Body>(response: Response, schema: z.ZodType<Body>): Promise<Body> {
    const parsed = schema.safeParse(await this.#json(response));
    if (parsed.success) return parsed.data;
    const field = parsed.error.issues[0]?.path.join(".") ?? "";
    throw new HostResponseError(response, field === "" ? "unexpected JSON" : `JSON without a valid ${field}`, "wrongServer");
  }

  /** The body of a success; null if it is not JSON. */
  async #json(response: Response): Promise<unknown> {
    const body = parseJson(await response.text());
    if (response.ok) return body;
    if (body === null) throw new HostResponseError(response, "a page that is not JSON", "wrongServer");
    const { message, error_description, error } = body as Readonly<Record<string, unknown>>;
    const detail = message ?? error_description ?? error ?? "";
    const text = typeof detail === "string" ? detail : JSON.stringify(detail);
    // Gitea echoes an invalid token in its response.
    throw new HostResponseError(response, formatHostError(text.replaceAll(this.#connection.token, "***")) || "no reason given");
  }
}

function isRedirect({ status }: Response): boolean {
  return status >= 300 && status < 400;
}
