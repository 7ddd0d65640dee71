import { type Dispatcher, request } from "undici";
import { parseJsonOrText } from "../core/fleet/raw-value.ts";
import type { Clock } from "../clock/clock.ts";
import { checkContentEncoding } from "../http/content-encoding.ts";
import type { Authorization, KubernetesCredentials } from "./credentials.ts";
import { Deadline } from "../clock/deadline.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import type { KubernetesObject } from "./kubernetes-object.ts";
import { createStatusError } from "./status-error.ts";
import {
  type ListHandlers,
  type ListPage,
  type WatchHandlers,
  newInvalidResponseError,
  parseResponseObject,
  readListPage,
  readResponseText,
  readWatchEvents,
} from "./api-response.ts";

/** The timeout for a read or write of one object. The API server itself ends a request after 60 s. */
const kubernetesRequestMs = 10_000;
/** The timeout for one page of a list, even if data is still arriving. */
const kubernetesPageMs = 60_000;
export type KubernetesQuery = Readonly<Record<string, string | number | boolean>>;

export interface RequestOptions {
  readonly signal: AbortSignal;
  /** `kubernetesRequestMs` by default. */
  readonly timeoutMs?: number;
  readonly query?: KubernetesQuery;
  /** Requests metadata only, so that a large object is not sent back and parsed. A server may still send the whole object. */
  readonly isMetadataOnly?: boolean;
}

export type ListOptions = RequestOptions & ListHandlers;

export interface WatchOptions extends WatchHandlers {
  readonly signal: AbortSignal;
  readonly query?: KubernetesQuery;
}

interface ApiRequest extends RequestOptions {
  readonly method: Dispatcher.HttpMethod;
  readonly path: string;
  readonly body?: unknown;
  readonly contentType?: string;
  readonly isList?: true;
}

type ApiResponse = Dispatcher.ResponseData;

/**
 * HTTP/1.1 gives each request in flight its own connection. With HTTP/2 all requests share one. If that connection dies silently
 * (a load balancer drops it, a node loses power), a timeout ends only one request, and later requests hang too. undici accepts
 * this option per request, although its types omit it.
 */
const protocol = { allowH2: false };

/**
 * An HTTP and JSON client for one API server. Every call ends with a response, an abort or a timeout. Every failure is a
 * KubernetesError; `status` 0 means no response. The client never retries: only the caller knows whether a retry is safe.
 */
export class KubernetesClient {
  readonly #credentials: KubernetesCredentials;
  readonly #clock: Clock;

  constructor({ credentials, clock }: { credentials: KubernetesCredentials; clock: Clock }) {
    this.#credentials = credentials;
    this.#clock = clock;
  }

  /** The namespace of the kubeconfig's context, or of the pod. */
  get namespace(): string {
    return this.#credentials.namespace;
  }

  get(path: string, options: RequestOptions): Promise<KubernetesObject> {
    return this.#requestObject({ ...options, method: "GET", path });
  }

  create(path: string, object: unknown, options: RequestOptions): Promise<KubernetesObject> {
    return this.#requestObject({ ...options, method: "POST", path, body: object });
  }

  /** PUT. With `metadata.resourceVersion`, fails with 409 if the object has changed since that version. */
  replace(path: string, object: unknown, options: RequestOptions): Promise<KubernetesObject> {
    return this.#requestObject({ ...options, method: "PUT", path, body: object });
  }

  /** JSON merge patch (RFC 7386): null removes a field, lists are replaced as a whole. */
  patch(path: string, body: unknown, options: RequestOptions): Promise<KubernetesObject> {
    return this.#requestObject({ ...options, method: "PATCH", path, body, contentType: "application/merge-patch+json" });
  }

  /** DELETE. Fails with 409 if the object no longer matches `preconditions` (uid, resourceVersion). */
  async delete(
    path: string,
    options: RequestOptions & { readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string } },
  ): Promise<void> {
    const { preconditions, ...rest } = options;
    const body = preconditions === undefined ? {} : { body: { kind: "DeleteOptions", apiVersion: "v1", preconditions } };
    await this.#call({ ...rest, ...body, method: "DELETE", path }, ({ body }) => readResponseText(body));
  }

  /** One page of a list (`limit`, `continue` and selectors go in `query`), object by object. */
  list(path: string, options: ListOptions): Promise<ListPage> {
    const call: ApiRequest = { timeoutMs: kubernetesPageMs, ...options, method: "GET", path, isList: true };
    return this.#call(call, ({ body }) => readListPage(body, options));
  }

  /**
   * Opens a watch and reports its events. Resolves when the server ends it. There is no timeout: the caller uses `onAlive` to
   * detect a dead connection.
   */
  watch(path: string, options: WatchOptions): Promise<void> {
    const query = { ...options.query, watch: true };
    return this.#call({ ...options, query, method: "GET", path, timeoutMs: Infinity }, ({ body }) =>
      readWatchEvents(body, options),
    );
  }

  close(): Promise<void> {
    return this.#credentials.close();
  }

  #requestObject(call: ApiRequest): Promise<KubernetesObject> {
    return this.#call(call, async ({ body }) => parseResponseObject(await readResponseText(body)) as KubernetesObject);
  }

  /** Sends the request and passes a 2xx response to `read`. Any other status or error becomes a KubernetesError. */
  async #call<T>(call: ApiRequest, read: (response: ApiResponse) => Promise<T>): Promise<T> {
    const afterMs = call.timeoutMs ?? kubernetesRequestMs;
    const deadline = new Deadline({ clock: this.#clock, parent: call.signal, afterMs });
    try {
      // An exec plugin may hang, and cannot be aborted.
      const authorization = await deadline.race(this.#credentials.authorize());
      // undici also ignores the signal while a request waits for its connection.
      const response = await deadline.race(this.#send(call, authorization, deadline.signal));
      const unreadable = dropIfEncoded(response, call);
      if (response.statusCode < 200 || response.statusCode > 299) throw await this.#toStatusError(response, unreadable);
      if (unreadable !== null) throw newInvalidResponseError(unreadable);
      return await read(response);
    } catch (error) {
      throw this.#toKubernetesError(error, { call, deadline, afterMs });
    } finally {
      deadline.release();
    }
  }

  #send(call: ApiRequest, { headers, dispatcher }: Authorization, signal: AbortSignal): Promise<ApiResponse> {
    const { method, path, query = {}, body, contentType = "application/json" } = call;
    const address = new URL(this.#credentials.server + path);
    for (const [name, value] of Object.entries(query)) address.searchParams.set(name, String(value));
    return request(address, {
      ...protocol,
      method,
      dispatcher,
      signal,
      headers: {
        accept: getAcceptHeader(call),
        "accept-encoding": "identity",
        "user-agent": "signalman",
        ...(body === undefined ? {} : { "content-type": contentType }),
        ...headers,
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      // The deadline covers headers and body. undici's own timeouts would end a quiet watch.
      headersTimeout: 0,
      bodyTimeout: 0,
    });
  }

  async #toStatusError({ statusCode, headers, body }: ApiResponse, unreadable: string | null): Promise<KubernetesError> {
    if (statusCode === 401) this.#credentials.invalidate();
    const text = unreadable ?? (await readResponseText(body));
    const retryAfter = headers["retry-after"];
    return createStatusError({
      status: statusCode,
      body: parseJsonOrText(text),
      retryAfter: Array.isArray(retryAfter) ? retryAfter[0] : retryAfter,
      nowMs: this.#clock.now(),
    });
  }

  #toKubernetesError(
    error: unknown,
    { call, deadline, afterMs }: { call: ApiRequest; deadline: Deadline; afterMs: number },
  ): KubernetesError {
    const what = `${call.method} ${call.path}`;
    if (deadline.isExpired)
      return new KubernetesError({ status: 0, reason: "Timeout", message: `${what}: no response within ${afterMs} ms` });
    if (deadline.signal.aborted) return new KubernetesError({ status: 0, reason: "Aborted", message: `${what}: aborted` });
    if (error instanceof KubernetesError) return error;
    return new KubernetesError({ status: 0, reason: "Disconnected", message: `${what}: ${formatErrorChain(error)}` });
  }
}

function getAcceptHeader({ isMetadataOnly, isList }: ApiRequest): string {
  if (isMetadataOnly !== true) return "application/json";
  const kind = isList === true ? "PartialObjectMetadataList" : "PartialObjectMetadata";
  return `application/json;as=${kind};g=meta.k8s.io;v=v1, application/json`;
}

/** Discards a compressed body, and returns why; null for a plain one. The body of a watch would never end by itself. */
function dropIfEncoded({ statusCode: status, headers, body }: ApiResponse, { method, path }: ApiRequest): string | null {
  const problem = checkContentEncoding({ status, headers }, { sender: "the API server", offered: "identity" });
  if (problem === null) return null;
  body.on("error", () => {}).destroy();
  return `${method} ${path}: ${problem}`;
}

/** The error's message with its causes, because undici wraps socket errors. */
function formatErrorChain(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { code } = error as { code?: string };
  const cause = error.cause === undefined ? "" : `: ${formatErrorChain(error.cause)}`;
  return `${error.message === "" ? (code ?? error.name) : error.message}${cause}`;
}
