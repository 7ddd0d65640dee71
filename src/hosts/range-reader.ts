import { type Landing, parseChangedFile } from "../core/git/landing.ts";
import type { CommitNode } from "../core/git/relation.ts";
import type { FoundCommit, HostFailure, HostGit, ListedCommit, QueryCache } from "../ports/git-host.ts";
import { walkRange, walkedCommitsMax } from "./walk-range.ts";

/** Each diff costs a request. The older commits of a longer range count as unreadable. */
const diffsMax = 300;
/**
 * An unreadable diff leaves its changes permanently unknown, so it is retried for as long as an outcome can wait for its pull
 * requests.
 */
const diffRetryMs = 30_000;
/** A commit that cannot be described counts as a push. Outcomes do not wait for that, but later pull requests do. */
const describeRetryMs = 240_000;

export interface RangeReaderOptions {
  readonly git: Pick<HostGit, "range" | "relation" | "describe" | "diff">;
  readonly cached: QueryCache;
  /** "" if the query is about one commit. */
  readonly base: string;
  /** Returns null if the query was aborted. */
  readonly classifyError: (error: unknown) => HostFailure | null;
  readonly isHostUp: () => Promise<boolean>;
  /** See `FailureTracker`. */
  readonly keepsFailing: (part: string, forMs: number) => boolean;
}

/** Reads the commits, pull requests and diffs for one attempt of a query. It works around a part that keeps failing. */
export class RangeReader {
  /** Set once a commit could not be described. */
  isPartial: true | undefined;
  readonly #options: RangeReaderOptions;

  constructor(options: RangeReaderOptions) {
    this.#options = options;
  }

  /**
   * A host computes the diff of a range along with its list, and fails if that is too large. Walking the parents gives the same
   * commits.
   */
  readonly range = async (base: string, head: string): Promise<readonly ListedCommit[]> => {
    const { git, cached, keepsFailing } = this.#options;
    try {
      return await git.range(base, head);
    } catch (error) {
      if (!this.#mayBePartialFailure(error) || this.#isUnknownCommit(error) || !keepsFailing("range", 0)) throw error;
      const walked = await walkRange({ base, head }, { git, cached, mayBePartialFailure: (it) => this.#mayBePartialFailure(it) });
      if (walked === null) throw error;
      return walked;
    }
  };

  readonly describe = async (commits: readonly CommitNode[], branch: string): Promise<readonly FoundCommit[]> => {
    const { git, base, keepsFailing } = this.#options;
    try {
      return await git.describe(commits, branch);
    } catch (error) {
      if (base === "" || !this.#mayBePartialFailure(error) || !keepsFailing("description", describeRetryMs)) throw error;
    }
    // This rejects if the host cannot describe any commit. That is an outage, so the query is retried later.
    await git.describe([{ sha: base, parents: [] }], branch);
    const found: FoundCommit[] = [];
    for (const commit of commits.slice(-walkedCommitsMax))
      found.push(...(await git.describe([commit], branch).catch((error: unknown) => [this.#treatAsPush(commit, error)])));
    return found;
  };

  /** `commits` are oldest first. null for each that cannot be read, and for those before one that keeps failing. */
  readonly readFiles = async (commits: readonly string[]): Promise<Landing["files"][]> => {
    const { git, cached, isHostUp, keepsFailing } = this.#options;
    const found = new Map<string, Landing["files"]>();
    for (const sha of commits.slice(-diffsMax).reverse()) {
      try {
        found.set(sha, await cached(`diff ${sha}`, async () => (await git.diff(sha))?.map(parseChangedFile) ?? null));
      } catch (error) {
        if (!this.#mayBePartialFailure(error) || !(await isHostUp()) || !keepsFailing(`diff ${sha}`, diffRetryMs)) throw error;
        break;
      }
    }
    return commits.map((it) => found.get(it) ?? null);
  };

  #treatAsPush(commit: CommitNode, error: unknown): FoundCommit {
    if (!this.#mayBePartialFailure(error)) throw error;
    this.isPartial = true;
    return { message: "", author: "", ...commit, pullRequest: null };
  }

  /** A rate limit and rejected credentials affect every request, so the whole query is retried later. */
  #mayBePartialFailure(error: unknown): boolean {
    const failure = this.#options.classifyError(error);
    return failure?.kind === "lost" || (failure?.kind === "refused" && failure.status !== 401);
  }

  #isUnknownCommit(error: unknown): boolean {
    const failure = this.#options.classifyError(error);
    return failure?.kind === "refused" && (failure.status === 404 || failure.only === "unknownCommit");
  }
}
