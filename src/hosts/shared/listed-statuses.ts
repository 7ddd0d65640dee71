import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";

export interface ListedStatus {
  readonly id: number;
  readonly status: HostStatus;
}

/** The reads of a host that can only list all statuses of a commit. `keyOf` makes equal the contexts that the host takes for one. */
export function listedStatuses(
  listed: (sha: string) => AsyncIterable<ListedStatus>,
  keyOf: (context: string) => string = (context) => context,
): Omit<HostStatuses, "write"> {
  async function newest(sha: string, context: string): Promise<ListedStatus | null> {
    for await (const it of listed(sha)) if (keyOf(it.status.context) === keyOf(context)) return it;
    return null;
  }
  return {
    async *list(sha) {
      for await (const { status } of listed(sha)) yield status;
    },
    find: async (sha, context) => (await newest(sha, context))?.status ?? null,
    newestId: async (sha, context) => (await newest(sha, context))?.id ?? 0,
  };
}
