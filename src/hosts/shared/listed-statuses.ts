import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";

export interface ListedStatus {
  readonly id: number;
  readonly status: HostStatus;
}

/**
 * The reads of a host that can only list all statuses of a commit. `normalize` makes equal the contexts that the host takes for
 * one.
 */
export function createStatusReaders(
  listStatuses: (sha: string) => AsyncIterable<ListedStatus>,
  normalize: (context: string) => string = (context) => context,
): Omit<HostStatuses, "write"> {
  async function findNewest(sha: string, context: string): Promise<ListedStatus | null> {
    for await (const it of listStatuses(sha)) if (normalize(it.status.context) === normalize(context)) return it;
    return null;
  }
  return {
    async *list(sha) {
      for await (const { status } of listStatuses(sha)) yield status;
    },
    find: async (sha, context) => (await findNewest(sha, context))?.status ?? null,
    newestId: async (sha, context) => (await findNewest(sha, context))?.id ?? 0,
  };
}
