import { constants, gunzipSync } from "node:zlib";

/** Enough for a kubeconfig that was compressed and encoded, and then put into a document that was encoded again. */
const layersMax = 6;
/** A Secret has at most 1 MiB, but compressed data can grow a thousandfold. */
const unpackedBytesMax = 8 * 2 ** 20;

/**
 * Any one of these sets identifies a kubeconfig. kubectl needs no `kind`, and it merges files that have only clusters or only
 * users.
 */
const kubeconfigFieldSets = [
  ["clusters", "users"],
  ["clusters", "cluster", "server"],
  ["users", "user", "name"],
  ["contexts", "current-context"],
];

/**
 * True if a value of a Secret is or contains a kubeconfig, even inside base64 or gzip. It searches and does not parse, because a
 * kubeconfig that is damaged, or is a string inside another document, still has its credentials.
 */
export function containsKubeconfig(value: Buffer): boolean {
  let bytes = value;
  for (let layer = 0; layer < layersMax && bytes.length > 0; layer += 1) {
    const text = toPlainText(bytes);
    if (isKubeconfig(text)) return true;
    bytes = tryGunzip(bytes) ?? decodeBase64Runs(text);
  }
  return false;
}

/**
 * Without quotes and escapes, YAML, JSON and a string that contains either look the same. Without zero bytes, UTF-16 does too.
 */
function toPlainText(bytes: Buffer): string {
  return bytes
    .toString("latin1")
    .replaceAll("\0", "")
    .replaceAll(/\\[nrt]/g, "\n")
    .replaceAll(/["'\\]/g, "");
}

function isKubeconfig(text: string): boolean {
  const has = (field: string) => new RegExp(String.raw`(?<![\w-])${field}\s*:`).test(text);
  return /\bkind\s*:\s*Config(?![\w-])/.test(text) || kubeconfigFieldSets.some((fields) => fields.every(has));
}

function tryGunzip(bytes: Buffer): Buffer | undefined {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return undefined;
  try {
    return gunzipSync(bytes, { maxOutputLength: unpackedBytesMax, finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return undefined;
  }
}

/** Decodes each long run of base64. A run may go on over several lines. */
function decodeBase64Runs(text: string): Buffer {
  return Buffer.concat(Array.from(text.matchAll(/[\w+/-]{40}[\w+/\s-]*/g), ([run]) => Buffer.from(run, "base64")));
}
