/** Collects the chunks of one text at a time. Each text is decoded as a whole, so no character is split. */
export class BoundedTextBuffer {
  readonly #bytesMax: number;
  readonly #onOversized: () => void;
  #parts: Buffer[] = [];
  #bytes = 0;

  /** `onOversized` is called once for each text above `bytesMax`. The rest of that text is dropped. */
  constructor(bytesMax: number, onOversized: () => void) {
    this.#bytesMax = bytesMax;
    this.#onOversized = onOversized;
  }

  add(part: Buffer): void {
    if (this.#bytes > this.#bytesMax) return;
    this.#parts.push(part);
    this.#bytes += part.length;
    if (this.#bytes <= this.#bytesMax) return;
    this.#parts = [];
    this.#onOversized();
  }

  /** Adds the last chunk, returns the text and resets the buffer. Returns null if the text was oversized. */
  end(last: Buffer): string | null {
    this.add(last);
    const parts = this.#parts;
    this.#parts = [];
    this.#bytes = 0;
    if (parts.length === 0) return null;
    return (parts.length === 1 ? last : Buffer.concat(parts)).toString();
  }
}
