import type { Readable } from "node:stream";
import { parseJsonOrText } from "../core/fleet/raw-value.ts";
import { limits } from "../core/limits.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { LineDecoder } from "./line-decoder.ts";
import { ListDecoder } from "./list-decoder.ts";
import { TimeSlice } from "./time-slice.ts";

/** The size limit for a response that is read as a whole. */
const responseBytesMax = 16_777_216;

/** The fields of a list page, other than its items. */
export interface ListPage {
  readonly resourceVersion: string;
  /** "" on the last page. */
  readonly continueToken: string;
}

export interface ListHandlers {
  /** Called with each object as soon as it is decoded. The object is not kept. */
  readonly onItem: (object: unknown) => void;
  /** Called for each object that is skipped because it exceeds `limits.kubernetesObjectBytesMax`. */
  readonly onOversized?: () => void;
}

export interface WatchHandlers {
  /** Each event as it is decoded; `object` is a KubernetesObject, or a Status if `type` is ERROR. */
  readonly onEvent: (type: string, object: unknown) => void;
  readonly onOversized: () => void;
  /** Called when the response headers or any data arrive, which shows that the connection is alive. */
  readonly onAlive: () => void;
}

export async function readListPage(body: Readable, { onItem, onOversized = () => {} }: ListHandlers): Promise<ListPage> {
  const itemBytesMax = limits.kubernetesObjectBytesMax;
  const decoder = new ListDecoder({ itemBytesMax, onItem: (json) => onItem(parseResponseObject(json)), onOversized });
  const timeSlice = new TimeSlice();
  for await (const chunk of body as AsyncIterable<Buffer>) {
    decoder.push(chunk);
    await timeSlice.yieldIfExpired();
  }
  return finishListPage(decoder);
}

/** Resolves when the server ends the watch. */
export async function readWatchEvents(body: Readable, { onEvent, onOversized, onAlive }: WatchHandlers): Promise<void> {
  onAlive();
  const onLine = (line: string) => {
    const { type, object } = parseResponseObject(line) as { type?: unknown; object?: unknown };
    if (typeof type !== "string") throw newInvalidResponseError("a watch event has no type");
    onEvent(type, object);
  };
  const timeSlice = new TimeSlice();
  const decoder = new LineDecoder({ lineBytesMax: limits.kubernetesObjectBytesMax, onLine, onOversized });
  for await (const chunk of body as AsyncIterable<Buffer>) {
    onAlive();
    decoder.push(chunk);
    await timeSlice.yieldIfExpired();
  }
}

export async function readResponseText(body: Readable): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > responseBytesMax) throw newInvalidResponseError(`the response is larger than ${responseBytesMax} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

function finishListPage(decoder: ListDecoder): ListPage {
  let envelope: unknown;
  try {
    envelope = decoder.end();
  } catch {
    throw newInvalidResponseError("the list is not valid JSON");
  }
  const { resourceVersion = "", continue: continueToken = "" } =
    (envelope as { metadata?: { resourceVersion?: string; continue?: string } }).metadata ?? {};
  return { resourceVersion, continueToken };
}

/** JSON that should be an object. The text is not quoted in the error: it may be a Secret. */
export function parseResponseObject(json: string): unknown {
  const value = parseJsonOrText(json);
  if (typeof value !== "object" || value === null) throw newInvalidResponseError("the response is not a JSON object");
  return value;
}

export function newInvalidResponseError(message: string): KubernetesError {
  return new KubernetesError({ status: 0, reason: "InvalidAnswer", message });
}
