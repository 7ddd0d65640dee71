import type { FileDiff } from "../../ports/git-host.ts";
import { listErrorCauses } from "./request-errors.ts";

/** A commit with more files, or with larger patches in all, has no diff. Both are below where GitLab cuts one silently. */
export const diffFilesMax = 900;
const diffBytesMax = 4 * 2 ** 20;

/** A host's text for one file, as `FileDiff.patch`. Only a line feed ends a line: a carriage return belongs to the file. */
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

/** For `catch`. Our connections end an answer that is too large (http/client.ts), and it would be as large next time. */
export function nullIfOversized(error: unknown): null {
  if (listErrorCauses(error).some((it) => (it as { code?: unknown }).code === "UND_ERR_RES_EXCEEDED_MAX_SIZE")) return null;
  throw error;
}
