import { deflateRawSync, inflateRawSync } from "node:zlib";

/** The largest unpacked size, so that a small text cannot fill the memory. It is far above anything that Signalman stores. */
const inflatedBytesMax = 8_000_000;

/** The value as JSON, compressed, in base64. */
export function deflateJson(value: unknown): string {
  return deflateRawSync(JSON.stringify(value)).toString("base64");
}

/** The inverse of `deflateJson`; null for invalid input. */
export function inflateJson(base64: string): unknown {
  try {
    return JSON.parse(inflateRawSync(Buffer.from(base64, "base64"), { maxOutputLength: inflatedBytesMax }).toString());
  } catch {
    return null;
  }
}
