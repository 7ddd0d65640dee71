import { posix } from "node:path";
import type { PullRequest } from "../core/history/relation.ts";
import type { HostFailure, HostHistory, Recall } from "../ports/git-host.ts";

interface Source {
  readonly history: HostHistory;
  readonly recall: Recall;
  readonly signal: AbortSignal;
  readonly failureOf: (error: unknown) => HostFailure;
}

/** Adds `folders`. A pull request that is alone in its range needs none. A copy can differ from its original, so it gets none. */
export async function addFolders(pullRequests: readonly PullRequest[], source: Source): Promise<readonly PullRequest[]> {
  if (pullRequests.length < 2) return pullRequests;
  const all: PullRequest[] = [];
  for (const it of pullRequests) {
    const folders = it.copy ? null : await foldersOf(it, source);
    all.push(folders === null ? it : { ...it, folders });
  }
  return all;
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
