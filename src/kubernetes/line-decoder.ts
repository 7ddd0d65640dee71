import { BoundedTextBuffer } from "./bounded-text.ts";

const newline = 0x0a;

export interface LineDecoderOptions {
  readonly lineBytesMax: number;
  readonly onLine: (line: string) => void;
  /** Called once for each line above `lineBytesMax`. Its bytes are dropped up to the next newline. */
  readonly onOversized: () => void;
}

/**
 * Splits a byte stream into lines. Buffers at most one unfinished line of at most `lineBytesMax` bytes. Skips empty lines, and the
 * bytes after the last newline: those are an incomplete event of an interrupted watch.
 */
export class LineDecoder {
  readonly #onLine: (line: string) => void;
  readonly #line: BoundedTextBuffer;

  constructor({ lineBytesMax, onLine, onOversized }: LineDecoderOptions) {
    this.#onLine = onLine;
    this.#line = new BoundedTextBuffer(lineBytesMax, onOversized);
  }

  push(chunk: Buffer): void {
    let from = 0;
    for (let end = chunk.indexOf(newline); end !== -1; end = chunk.indexOf(newline, from)) {
      const line = this.#line.end(chunk.subarray(from, end));
      if (line !== null && line !== "" && line !== "\r") this.#onLine(line);
      from = end + 1;
    }
    if (from < chunk.length) this.#line.add(chunk.subarray(from));
  }
}
