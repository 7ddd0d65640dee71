import { sortParentsFirst } from "../core/git/parents-first.ts";
import type { HostGit, ListedCommit, QueryCache } from "../ports/git-host.ts";

/** Each commit costs two requests. */
export const walkedCommitsMax = 200;

interface Source {
  readonly git: Pick<HostGit, "relation" | "describe">;
  readonly cached: QueryCache;
  /** False for an error that every further request would get too. */
  readonly mayBePartialFailure: (error: unknown) => boolean;
}

/**
 * Finds the commits of base..head by following their parents, oldest first. If the host cannot compare commits either, only the
 * first-parent line is found, and the result is null unless it leads to `base`.
 */
export async function walkRange(
  { base, head }: { readonly base: string; readonly head: string },
  { git, cached, mayBePartialFailure }: Source,
): Promise<readonly ListedCommit[] | null> {
  const found = new Map<string, ListedCommit>();
  const mergedHeads: string[] = [];
  let canCompare = true;
  const isInBase = async (sha: string) => {
    if (sha === base) return true;
    if (!canCompare) return false;
    try {
      return await cached(`in ${base} ${sha}`, async () => (await git.relation(base, sha)).relation === "behind");
    } catch (error) {
      if (!mayBePartialFailure(error)) throw error;
      canCompare = false;
      return false;
    }
  };
  /** Returns the commit at which the walk stopped; "" after a root commit. */
  const walk = async (start: string, { isMergedBranch }: { isMergedBranch: boolean }) => {
    let sha = start;
    while (sha !== "" && found.size < walkedCommitsMax && !found.has(sha) && !(await isInBase(sha))) {
      if (isMergedBranch && !canCompare) break;
      const commit = await cached(`listed ${sha}`, () => fetchListedCommit(git, sha));
      found.set(sha, commit);
      mergedHeads.push(...commit.parents.slice(1));
      sha = commit.parents[0] ?? "";
    }
    return sha;
  };
  if ((await walk(head, { isMergedBranch: false })) !== base && !canCompare) return null;
  for (const mergedHead of mergedHeads) await walk(mergedHead, { isMergedBranch: true });
  return sortParentsFirst([...found.values()].reverse());
}

async function fetchListedCommit(git: Source["git"], sha: string): Promise<ListedCommit> {
  const [commit] = await git.describe([{ sha, parents: [] }], "");
  if (commit === undefined) throw new Error(`the git host cannot find commit ${sha}`);
  return { sha, parents: commit.parents, message: commit.message };
}
