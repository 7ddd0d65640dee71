import { posix } from "node:path";
import type { MergedRange } from "../core/history/originals.ts";
import type { PullRequest } from "../core/history/relation.ts";
import type { HostFailure, HostHistory, Recall } from "../ports/git-host.ts";

interface Source {
  readonly history: HostHistory;
  readonly recall: Recall;
  readonly signal: AbortSignal;
  readonly failureOf: (error: unknown) => HostFailure;
}

/**
 * Adds `folders` to the pull requests that a range brings or reverts. One that is alone needs none. A copy can differ from its
 * original, so it gets none.
 */
export async function addFolders({ pullRequests, reverts }: MergedRange, source: Source): Promise<MergedRange> {
  const all = [...pullRequests, ...reverts.flatMap((it) => it.pullRequest ?? [])];
  if (all.length < 2) return { pullRequests, reverts };
  const placed = new Map<PullRequest | undefined, PullRequest>();
  for (const it of all) {
    const folders = it.copy ? null : await foldersOf(it, source);
    if (folders !== null) placed.set(it, { ...it, folders });
  }
  return {
    pullRequests: pullRequests.map((it) => placed.get(it) ?? it),
    reverts: reverts.map((it) => (placed.has(it.pullRequest) ? { ...it, pullRequest: placed.get(it.pullRequest) } : it)),
  };
}

async function foldersOf({ number, mergeCommit }: PullRequest, source: Source): Promise<readonly string[] | null> {
  const { history, recall, signal, failureOf } = source;
  try {
    return await recall(`folders ${number} ${mergeCommit}`, async () => {
      const files = await history.changedFiles(number).catch((error: unknown) => {
        if (failureOf(error).kind === "refused") return null;
        throw error;
      });
      // A host also shows no files for a change that it could not compare.
      return files === null || files.length === 0 ? null : [...new Set(files.map(folderOf))];
    });
  } catch (error) {
    // A rate limit ends at a known time. Any other failure could last, and must not hold back the pull requests.
    if (failureOf(error).kind === "limited" || signal.aborted) throw error;
    return null;
  }
}

function folderOf(file: string): string {
  return file.includes("/") ? posix.dirname(file) : "";
}
