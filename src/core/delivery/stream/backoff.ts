import { hash } from "node:crypto";

/**
 * Exponential backoff with jitter, in milliseconds: between half of and the whole of `minMs · 2^(failures-1)`, at most `maxMs`.
 *
 * The core has no randomness: the jitter is a hash of `seed` and `failures`, so different seeds get different pauses.
 */
export function computeBackoffMs(failures: number, seed: string, { minMs, maxMs }: { minMs: number; maxMs: number }): number {
  const fullMs = Math.min(minMs * 2 ** Math.min(failures - 1, 30), maxMs);
  const random = hash("sha256", `${seed} ${failures}`, "buffer").readUInt32BE(0) / 2 ** 32;
  return Math.round(fullMs / 2 + (fullMs / 2) * random);
}
