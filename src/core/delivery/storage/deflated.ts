import { deflateRawSync, inflateRawSync } from "node:zlib";

/** Far above all that Signalman stores. A small text must not unpack to any size. */
const inflatedBytesMax = 8_000_000;

/** The value as JSON, compressed, in base64. */
export function deflated(value: unknown): string {
  return deflateRawSync(JSON.stringify(value)).toString("base64");
}

/** null for a text that `deflated` has not made. */
export function inflated(base64: string): unknown {
  try {
    return JSON.parse(inflateRawSync(Buffer.from(base64, "base64"), { maxOutputLength: inflatedBytesMax }).toString());
  } catch {
    return null;
  }
}
