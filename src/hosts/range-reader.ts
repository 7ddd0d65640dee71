import { type Landing, changedFileOf } from "../core/git/landing.ts";
import type { CommitNode } from "../core/git/relation.ts";
import type { FoundCommit, HostFailure, HostGit, ListedCommit, Recall } from "../ports/git-host.ts";
import { walkRange, walkedMax } from "./walk-range.ts";

/** Each costs a request. The older commits of a longer range count as unreadable. */
const diffsMax = 300;
/** An unreadable diff leaves a doubt for good. It is tried for as long as an outcome can still have its pull requests. */
const diffTriedMs = 30_000;
/** A commit that cannot be described counts as a push. Outcomes do not wait for that, but later pull requests do. */
const descriptionTriedMs = 240_000;

export interface RangeSource {
  readonly git: Pick<HostGit, "range" | "relation" | "describe" | "diff">;
  readonly recall: Recall;
  /** "" if the question is about one commit. */
  readonly base: string;
  /** null if the question was aborted. */
  readonly failureOf: (error: unknown) => HostFailure | null;
  readonly isHostUp: () => Promise<boolean>;
  /** See `FailingParts`. */
  readonly keepsFailing: (part: string, forMs: number) => boolean;
}

/** Reads the commits, pull requests and diffs for one try of a question. It goes round a part that keeps failing. */
export class RangeReader {
  /** Set once a commit has got no description. */
  isPartial: true | undefined;
  readonly #source: RangeSource;

  constructor(source: RangeSource) {
    this.#source = source;
  }

  /** A host makes the diff of a range along with its list, and fails if that is too large. The walk loses nothing. */
  readonly range = async (base: string, head: string): Promise<readonly ListedCommit[]> => {
    const { git, recall, keepsFailing } = this.#source;
    try {
      return await git.range(base, head);
    } catch (error) {
      if (!this.#mayBeOfPart(error) || this.#isUnknownCommit(error) || !keepsFailing("range", 0)) throw error;
      const walked = await walkRange({ base, head }, { git, recall, mayBeOfPart: (it) => this.#mayBeOfPart(it) });
      if (walked === null) throw error;
      return walked;
    }
  };

  readonly describe = async (commits: readonly CommitNode[], branch: string): Promise<readonly FoundCommit[]> => {
    const { git, base, keepsFailing } = this.#source;
    try {
      return await git.describe(commits, branch);
    } catch (error) {
      if (base === "" || !this.#mayBeOfPart(error) || !keepsFailing("description", descriptionTriedMs)) throw error;
    }
    // This rejects if the host describes no commit at all. That is an outage, which is waited out.
    await git.describe([{ sha: base, parents: [] }], branch);
    const found: FoundCommit[] = [];
    for (const commit of commits.slice(-walkedMax))
      found.push(...(await git.describe([commit], branch).catch((error: unknown) => [this.#asPush(commit, error)])));
    return found;
  };

  /** `commits` are oldest first. null for each that cannot be read, and for those before one that keeps failing. */
  readonly filesOf = async (commits: readonly string[]): Promise<Landing["files"][]> => {
    const { git, recall, isHostUp, keepsFailing } = this.#source;
    const found = new Map<string, Landing["files"]>();
    for (const sha of commits.slice(-diffsMax).reverse()) {
      try {
        found.set(sha, await recall(`diff ${sha}`, async () => (await git.diff(sha))?.map(changedFileOf) ?? null));
      } catch (error) {
        if (!this.#mayBeOfPart(error) || !(await isHostUp()) || !keepsFailing(`diff ${sha}`, diffTriedMs)) throw error;
        break;
      }
    }
    return commits.map((it) => found.get(it) ?? null);
  };

  #asPush(commit: CommitNode, error: unknown): FoundCommit {
    if (!this.#mayBeOfPart(error)) throw error;
    this.isPartial = true;
    return { message: "", author: "", ...commit, pullRequest: null };
  }

  /** A rate limit and rejected credentials concern every request, and are waited out. */
  #mayBeOfPart(error: unknown): boolean {
    const failure = this.#source.failureOf(error);
    return failure?.kind === "lost" || (failure?.kind === "refused" && failure.status !== 401);
  }

  #isUnknownCommit(error: unknown): boolean {
    const failure = this.#source.failureOf(error);
    return failure?.kind === "refused" && (failure.status === 404 || failure.only === "unknownCommit");
  }
}
