import { forgetOldest } from "../core/git/forget-oldest.ts";
import { type Landing, changedFileOf } from "../core/git/landing.ts";
import { limits } from "../core/limits.ts";
import type { HostFailure, HostGit, Recall } from "../ports/git-host.ts";

/** Each costs a request. The older commits of a longer range count as unreadable. */
const diffsMax = 300;
/** A diff that keeps failing must not hold back the pull requests for ever. */
const triesMax = 3;

interface Source {
  readonly git: Pick<HostGit, "diff">;
  readonly recall: Recall;
  /** How often a diff may fail with this error before it counts as unreadable. */
  readonly triesFor: (error: unknown) => Promise<number>;
}

/**
 * Only a failure of the diff itself counts. A rate limit, rejected credentials and an outage of the whole host are waited out.
 * A lasting 403 would end the whole question, so it gets no second try.
 */
export async function diffTriesFor(failure: HostFailure, isHostUp: () => Promise<boolean>): Promise<number> {
  if (failure.kind === "limited" || (failure.kind === "refused" && failure.status === 401)) return Infinity;
  if (failure.kind === "refused" && failure.status === 403) return 1;
  return (await isHostUp()) ? triesMax : Infinity;
}

/** Reads each commit's diff once, for all streams and all ranges. */
export class CommitDiffs {
  /** By question and commit. */
  readonly #failures = new Map<string, number>();

  /** `commits` are oldest first. null for each that cannot be read, and for those before one that keeps failing. */
  async of(commits: readonly string[], question: string, { git, recall, triesFor }: Source): Promise<Landing["files"][]> {
    const found = new Map<string, Landing["files"]>();
    for (const sha of commits.slice(-diffsMax).reverse()) {
      const key = `${question} ${sha}`;
      try {
        found.set(sha, await recall(`diff ${sha}`, async () => (await git.diff(sha))?.map(changedFileOf) ?? null));
        this.#failures.delete(key);
      } catch (error) {
        const tries = await triesFor(error);
        if (tries === Infinity || this.#countFailure(key) < tries) throw error;
        break;
      }
    }
    return commits.map((it) => found.get(it) ?? null);
  }

  #countFailure(key: string): number {
    const count = (this.#failures.get(key) ?? 0) + 1;
    this.#failures.set(key, count);
    forgetOldest(this.#failures, limits.inquiriesMax);
    return count;
  }
}
