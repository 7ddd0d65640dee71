import type { FileDiff } from "../../ports/git-host.ts";
import { listErrorCauses } from "./request-errors.ts";

/**
 * A commit with more files, or with larger patches in total, has no diff. GitLab silently truncates a diff only above both
 * limits.
 */
export const diffFilesMax = 900;
const diffBytesMax = 4 * 2 ** 20;

/**
 * Converts a host's diff of one file to `FileDiff.patch`. Only a line feed ends a line: a carriage return belongs to the file.
 */
export function extractHunks(text: string): string {
  const lines = text.split("\n");
  const first = lines.findIndex((it) => it.startsWith("@@"));
  const hunks = first < 0 ? [] : lines.slice(first);
  return hunks.filter((it) => /^[-+ @]/.test(it)).join("\n");
}

export function isWithinDiffLimits(files: readonly FileDiff[]): boolean {
  const bytes = files.reduce((sum, { patch }) => sum + Buffer.byteLength(patch ?? ""), 0);
  return files.length <= diffFilesMax && bytes <= diffBytesMax;
}

/** For `catch`. The HTTP client aborts a response that is too large (http/client.ts), and a retry would fail in the same way. */
export function nullIfOversized(error: unknown): null {
  if (listErrorCauses(error).some((it) => (it as { code?: unknown }).code === "UND_ERR_RES_EXCEEDED_MAX_SIZE")) return null;
  throw error;
}
