import { BoundedTextBuffer } from "./bounded-text.ts";

const quote = 0x22;
const backslash = 0x5c;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const openBracket = 0x5b;
const closeBracket = 0x5d;

export interface ListDecoderOptions {
  readonly itemBytesMax: number;
  /** Called with each item's JSON text, in order, as soon as its last byte has arrived. */
  readonly onItem: (json: string) => void;
  /** Called once for each item above `itemBytesMax`. The item is dropped. */
  readonly onOversized: () => void;
}

/** The nesting depth of an item. The list has depth 1, and its `items` depth 2. */
const itemDepth = 3;

/**
 * Splits the JSON of a Kubernetes list while it streams in, so that a whole page is never in memory. Bundles include their
 * content, so a page of them may be 100 MB. Only braces, brackets and strings are recognised. Malformed JSON is detected when an
 * item or the envelope is parsed. Multi-byte characters are safe, because all their bytes are ≥ 0x80.
 */
export class ListDecoder {
  readonly #onItem: (json: string) => void;
  readonly #envelope: Buffer[] = [];
  readonly #item: BoundedTextBuffer;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  /** True while the container at depth 2 is an array: `items` is the only one that a list has. */
  #isInItems = false;

  constructor({ itemBytesMax, onItem, onOversized }: ListDecoderOptions) {
    this.#onItem = onItem;
    this.#item = new BoundedTextBuffer(itemBytesMax, onOversized);
  }

  push(chunk: Buffer): void {
    const { length } = chunk;
    let from = 0;
    let index = this.#isInString ? this.#skipString(chunk, 0) : 0;
    while (index < length) {
      const byte = chunk[index];
      index += 1;
      if (byte === quote) {
        this.#isInString = true;
        index = this.#skipString(chunk, index);
      } else if (byte === openBrace || byte === openBracket) {
        if (this.#open(byte)) from = this.#beginPart(chunk, { from, index });
      } else if ((byte === closeBrace || byte === closeBracket) && this.#close()) {
        from = this.#endPart(chunk, { from, index });
      }
    }
    this.#buffer(chunk.subarray(from));
  }

  /** The list without its items. Throws a SyntaxError if the document is truncated or is not JSON. */
  end(): unknown {
    return JSON.parse(Buffer.concat(this.#envelope).toString());
  }

  /** Returns the index after the closing quote, or the chunk's end. This is the hot loop, so it reads only local variables. */
  #skipString(chunk: Buffer, start: number): number {
    const { length } = chunk;
    let index = this.#isEscaped ? start + 1 : start;
    this.#isEscaped = false;
    while (index < length) {
      const byte = chunk[index];
      if (byte === quote) {
        this.#isInString = false;
        return index + 1;
      }
      index += byte === backslash ? 2 : 1;
    }
    // The last byte was a backslash: what it escapes is the next chunk's first byte.
    this.#isEscaped = index > length;
    return length;
  }

  /** True if the `items` array or an item begins. */
  #open(byte: number): boolean {
    this.#depth += 1;
    if (this.#depth === itemDepth - 1) {
      this.#isInItems = byte === openBracket;
      return this.#isInItems;
    }
    return this.#isInItems && this.#depth === itemDepth;
  }

  /** True if an item or the `items` array ends. */
  #close(): boolean {
    this.#depth -= 1;
    return this.#isInItems && this.#depth < itemDepth && this.#depth >= itemDepth - 2;
  }

  /** Splits before an item's brace, or after the bracket of `items`. Returns the index at which the new part begins. */
  #beginPart(chunk: Buffer, { from, index }: { from: number; index: number }): number {
    if (this.#depth === itemDepth) return index - 1;
    this.#envelope.push(chunk.subarray(from, index));
    return index;
  }

  #endPart(chunk: Buffer, { from, index }: { from: number; index: number }): number {
    if (this.#depth === itemDepth - 2) {
      this.#isInItems = false;
      return index - 1;
    }
    const json = this.#item.end(chunk.subarray(from, index));
    if (json !== null) this.#onItem(json);
    return index;
  }

  #buffer(part: Buffer): void {
    if (part.length === 0) return;
    if (!this.#isInItems) this.#envelope.push(part);
    else if (this.#depth >= itemDepth) this.#item.add(part);
  }
}
