import type { HostStatuses, ListedStatus } from "../../ports/git-host.ts";

interface StatusLists {
  /** The newest status of each context. */
  readonly listNewest: (sha: string) => AsyncIterable<ListedStatus>;
  /** Newest first. */
  readonly listAll: (sha: string) => AsyncIterable<ListedStatus>;
}

/**
 * A list of this length may be incomplete, because the number of pages is limited. On a busy commit, other contexts can fill it.
 */
const longHistory = 1_000;

/**
 * The read methods for a host that can only list all statuses of a commit. `normalize` maps contexts that the host treats as
 * equal to the same key.
 */
export function createStatusReaders(
  { listNewest, listAll }: StatusLists,
  normalize: (context: string) => string = (context) => context,
): Omit<HostStatuses, "write"> {
  async function findNewest(sha: string, context: string): Promise<ListedStatus | null> {
    for await (const it of listNewest(sha)) if (normalize(it.status.context) === normalize(context)) return it;
    return null;
  }
  return {
    async *list(sha) {
      for await (const { status } of listNewest(sha)) yield status;
    },
    async *history(sha, context) {
      let [count, isFound] = [0, false];
      for await (const it of listAll(sha)) {
        count += 1;
        if (normalize(it.status.context) !== normalize(context)) continue;
        isFound = true;
        yield it;
      }
      if (isFound || count < longHistory) return;
      const newest = await findNewest(sha, context);
      if (newest !== null) yield newest;
    },
    find: async (sha, context) => (await findNewest(sha, context))?.status ?? null,
    newestId: async (sha, context) => (await findNewest(sha, context))?.id ?? 0,
  };
}
