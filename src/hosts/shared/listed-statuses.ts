import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";

export interface ListedStatus {
  readonly id: number;
  readonly status: HostStatus;
}

/**
 * The read methods for a host that can only list all statuses of a commit. `normalize` maps contexts that the host treats as
 * equal to the same key.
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
