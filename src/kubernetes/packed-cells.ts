import { gunzipSync } from "node:zlib";

// Readers for the cells of packed rollouts. Each throws if a cell has another type.

export type PackedRow = readonly unknown[];

export function readOptional<Value>(value: unknown, read: (value: unknown) => Value): Value | undefined {
  return value === null || value === undefined ? undefined : read(value);
}

export function asRow(value: unknown): PackedRow {
  return Array.isArray(value) ? value : throwInvalidCell();
}

export function asText(value: unknown): string {
  return typeof value === "string" ? value : throwInvalidCell();
}

/** A count or a time. The maximum is the greatest value that Date accepts. */
export function asCount(value: unknown): number {
  return typeof value === "number" && value >= 0 && value <= 8.64e15 ? value : throwInvalidCell();
}

export function throwInvalidCell(): never {
  throw new Error("the compressed rollouts are invalid");
}

/** "" if the text is not gzip in base64, or unpacks to more than `bytesMax`. */
export function gunzipText(packed: string, bytesMax: number): string {
  try {
    return gunzipSync(Buffer.from(packed, "base64"), { maxOutputLength: bytesMax }).toString();
  } catch {
    return "";
  }
}
