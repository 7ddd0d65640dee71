import type { IncomingHttpHeaders } from "node:http";
import type { Dispatcher } from "undici";
import type { HttpResponse } from "./request.ts";
import { checkContentEncoding } from "./content-encoding.ts";
import { EgressRefusedError } from "./egress.ts";
import { HttpError, type HttpErrorCode } from "./http-error.ts";
import { ProxyError } from "./proxy-tunnel.ts";
import type { Clock } from "../clock/clock.ts";

/** Responses of receivers are read only for their status and a short error text. */
const responseBytesMax = 65_536;

type Controller = Dispatcher.DispatchController;

/**
 * Handles undici's events for one request and its response. The request counts as possibly sent from `onRequestStart` on, which
 * undici calls just before it writes to an open connection.
 */
export class HttpExchange implements Dispatcher.DispatchHandler {
  readonly #receiver: string;
  readonly #beforeSend: () => void;
  readonly #done = Promise.withResolvers<HttpResponse>();
  readonly #chunks: Buffer[] = [];
  #bytes = 0;
  #status = 0;
  #headers: Readonly<Record<string, string>> = {};
  #controller: Controller | null = null;
  #isSettled = false;

  /** `receiver` is the name used in error messages. `beforeSend` is called before the first byte is sent. */
  constructor(receiver: string, beforeSend: () => void) {
    this.#receiver = receiver;
    this.#beforeSend = beforeSend;
  }

  /** Starts the exchange by calling `dispatch`, and ends it at the latest after `timeoutMs` or when `signal` is aborted. */
  async run(options: { clock: Clock; timeoutMs: number; signal: AbortSignal }, dispatch: () => void): Promise<HttpResponse> {
    const { clock, timeoutMs, signal } = options;
    const abort = () => this.#abort("Aborted", `the request to ${this.#receiver} was canceled`);
    if (signal.aborted) abort();
    const timeOut = () => this.#abort("TimedOut", `${this.#receiver} did not respond within ${timeoutMs} ms`);
    const cancelTimeout = clock.wakeAt(clock.now() + timeoutMs, timeOut);
    signal.addEventListener("abort", abort, { once: true });
    try {
      if (!this.#isSettled) dispatch();
      return await this.#done.promise;
    } catch (error) {
      throw this.#explain(error);
    } finally {
      cancelTimeout();
      signal.removeEventListener("abort", abort);
    }
  }

  onRequestStart(controller: Controller): void {
    this.#beforeSend();
    // If the request was aborted while connecting, write nothing.
    if (this.#isSettled) controller.abort(new Error("request canceled"));
    else this.#controller = controller;
  }

  onResponseStart(_controller: Controller, status: number, headers: IncomingHttpHeaders): void {
    if (status < 200) return;
    this.#status = status;
    this.#headers = Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [name, Array.isArray(value) ? value.join(", ") : (value ?? "")]),
    );
  }

  onResponseData(controller: Controller, chunk: Buffer): void {
    this.#chunks.push(chunk.subarray(0, responseBytesMax - this.#bytes));
    this.#bytes += chunk.length;
    if (this.#bytes < responseBytesMax) return;
    this.#resolveResponse();
    controller.abort(new Error("response size limit reached"));
  }

  onResponseEnd(): void {
    this.#resolveResponse();
  }

  onResponseError(_controller: Controller, error: Error): void {
    this.#fail(error);
  }

  #resolveResponse(flags: Pick<HttpResponse, "isIncomplete"> = {}): void {
    this.#isSettled = true;
    const head = { status: this.#status, headers: this.#headers };
    // The status counts even if the body is rejected, because the receiver has acted on the request.
    const unreadableReason = checkContentEncoding(head, { sender: this.#receiver, offered: "identity" });
    if (unreadableReason !== null) return this.#done.resolve({ ...head, body: "", unreadableReason });
    this.#done.resolve({ ...head, body: Buffer.concat(this.#chunks).toString("utf8"), ...flags });
  }

  /** Once the status has arrived, it counts as the response, even if the body is incomplete. */
  #fail(error: unknown): void {
    if (this.#status > 0) this.#resolveResponse({ isIncomplete: true });
    this.#isSettled = true;
    this.#done.reject(error);
  }

  #abort(code: HttpErrorCode, message: string): void {
    const error = new HttpError(code, { message, mayHaveArrived: this.#controller !== null });
    this.#fail(error);
    this.#controller?.abort(error);
  }

  #explain(error: unknown): Error {
    if (error instanceof HttpError) return error;
    if (error instanceof EgressRefusedError) return new EgressRefusedError(this.#receiver, error.reason);
    const code = getErrorCode(error);
    const mayHaveArrived = this.#controller !== null;
    if (code === "UND_ERR_INVALID_ARG") {
      // undici's own text could quote a header's value.
      const message = `the request to ${this.#receiver} is not valid HTTP: check its headers and method`;
      return new HttpError("InvalidRequest", { message, mayHaveArrived: false });
    }
    const what = mayHaveArrived ? describeLostConnection(error, this.#receiver) : describeConnectError(error, this.#receiver);
    return new HttpError(mayHaveArrived ? "ConnectionLost" : "ConnectFailed", {
      message: code === "" ? what : `${what} (${code})`,
      mayHaveArrived,
      cause: error,
    });
  }
}

function getErrorCode(error: unknown): string {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === "string" ? code : "";
}

function describeLostConnection(error: unknown, receiver: string): string {
  const isInvalidResponse = error instanceof Error && error.name === "HTTPParserError";
  return isInvalidResponse ? `${receiver} sent a response that is not valid HTTP` : `lost the connection to ${receiver}`;
}

function describeConnectError(error: unknown, host: string): string {
  if (error instanceof ProxyError) return `failed to connect to ${host}: ${error.message}`;
  const code = getErrorCode(error);
  switch (code) {
    case "ECONNREFUSED":
      return `${host} refused the connection`;
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `${host} could not be resolved`;
    case "UND_ERR_CONNECT_TIMEOUT":
    case "ETIMEDOUT":
      return `${host} did not accept a connection in time`;
    case "CERT_HAS_EXPIRED":
      return `the certificate of ${host} has expired`;
    case "ERR_TLS_CERT_ALTNAME_INVALID":
      return `the certificate of ${host} does not match the host name`;
    case "EPROTO":
    case "ERR_SSL_WRONG_VERSION_NUMBER":
    case "ERR_SSL_PACKET_LENGTH_TOO_LONG":
      return `${host} does not support TLS`;
    default:
      return /CERT|SELF_SIGNED|TLS|SSL|ISSUER|SIGNATURE/.test(code)
        ? `the certificate of ${host} is not trusted; set its CA in tls.caSecretRef`
        : `failed to connect to ${host}`;
  }
}
