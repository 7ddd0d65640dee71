import type { IncomingMessage } from "node:http";

export interface BodyLimits {
  /** The limit for one body. */
  readonly bytesMax: number;
  /** The limit for all bodies that are being read at once. */
  readonly allBytesMax: number;
}

/** "refused" has 413 if this body is too large, and 503 if all bodies together are. "gone": the sender disconnected. */
export type ReadBodyResult =
  | { readonly kind: "body"; readonly text: string }
  | { readonly kind: "refused"; readonly status: 413 | 503 }
  | { readonly kind: "gone" };

/**
 * Reads request bodies, with a size limit for each and for all together. Any client that reaches the port can send a body, and it
 * can be authenticated only after the whole body is read. A Content-Length above the limit is rejected before reading.
 */
export class BoundedBodyReader {
  readonly #options: BodyLimits;
  #bytes = 0;

  constructor(options: BodyLimits) {
    this.#options = options;
  }

  /** Resolves when the body is read, rejected or interrupted; never rejects. */
  async read(request: IncomingMessage): Promise<ReadBodyResult> {
    const { bytesMax, allBytesMax } = this.#options;
    if (Number(request.headers["content-length"] ?? 0) > bytesMax) return { kind: "refused", status: 413 };
    const chunks: Buffer[] = [];
    let bytes = 0;
    try {
      // Leaving the loop must not destroy the request, because it still needs a response.
      for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        this.#bytes += chunk.length;
        if (bytes > bytesMax) return { kind: "refused", status: 413 };
        if (this.#bytes > allBytesMax) return { kind: "refused", status: 503 };
        chunks.push(chunk);
      }
      return { kind: "body", text: Buffer.concat(chunks).toString("utf8") };
    } catch {
      return { kind: "gone" };
    } finally {
      this.#bytes -= bytes;
    }
  }
}
