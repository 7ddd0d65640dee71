import { posix } from "node:path";
import { KeyedQueue } from "../clock/keyed-queue.ts";
import { forgetOldest } from "../core/history/forget-oldest.ts";
import type { PullRequest } from "../core/history/relation.ts";
import type { HostFailure, HostHistory } from "../ports/git-host.ts";

const knownMax = 2_000;

interface Source {
  readonly history: HostHistory;
  /** Equal for the same repository, seen by the same account. */
  readonly key: string;
  readonly signal: AbortSignal;
  readonly failureOf: (error: unknown) => HostFailure;
}

/** Adds `folders` to pull requests. The files of a merged pull request never change, so all questions share one list. */
export class ChangedFolders {
  readonly #known = new Map<string, readonly string[] | null>();
  readonly #turns = new KeyedQueue();

  /** A pull request that is alone in its range needs no folders. A copy can differ from its original, so it gets none. */
  async addTo(pullRequests: readonly PullRequest[], source: Source): Promise<readonly PullRequest[]> {
    if (pullRequests.length < 2) return pullRequests;
    const all: PullRequest[] = [];
    for (const it of pullRequests) {
      const folders = it.copy ? null : await this.#foldersOf(it, source);
      all.push(folders === null ? it : { ...it, folders });
    }
    return all;
  }

  async #foldersOf({ number, mergeCommit }: PullRequest, source: Source): Promise<readonly string[] | null> {
    const key = `${source.key} ${number} ${mergeCommit}`;
    return await this.#turns.run(key, async () => {
      const known = this.#known.get(key);
      if (known !== undefined) return known;
      let folders: readonly string[] | null = null;
      try {
        const files = await source.history.changedFiles(number);
        // A host also shows no files for a change that it could not compare.
        if (files !== null && files.length > 0) folders = [...new Set(files.map(folderOf))];
      } catch (error) {
        // A rate limit ends at a known time. Any other failure could last, and must not hold back the pull requests.
        const { kind } = source.failureOf(error);
        if (kind === "limited" || source.signal.aborted) throw error;
        if (kind !== "refused") return null;
      }
      this.#known.set(key, folders);
      forgetOldest(this.#known, knownMax);
      return folders;
    });
  }
}

function folderOf(file: string): string {
  return file.includes("/") ? posix.dirname(file) : "";
}
