import { type StreamState, getStreamGitRepoName } from "../delivery/stream/stream.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";

/**
 * A GitRepo moves between shards when its shard label changes (src/core/shards/why-streams-move-along.md).
 *
 * The previous shard (`recordShardDeparture`) sends nothing more about the GitRepo. Requests in flight finish, then its streams
 * are stored as **moved**.
 *
 * The new shard (`recordShardArrival`) decides nothing about the GitRepo before reading the streams that other shards have
 * stored. It waits while another shard still owns any of these streams. Then it continues them as after a restart (`takeOver`),
 * and reads the marks on the host again.
 *
 * The previous shard keeps its copies while the GitRepo exists, because the GitRepo may come back from a shard that never ran. Of
 * two copies of a stream, the later one wins.
 */
export interface Handover {
  /** GitRepos that arrived in this shard and are not taken over yet, by uid. */
  readonly arrivals: Map<string, Arrival>;
  /** True while a `takeOver` effect is in flight. Only one runs at a time, for all arrivals that are due. */
  isInFlight: boolean;
  /** GitRepos that belong to other shards, by `namespace/name`. */
  readonly elsewhere: Map<string, Pick<GitRepoRecord, "uid" | "namespace" | "repo">>;
}

export interface Arrival {
  readonly gitRepo: GitRepoReference;
  /** The time of the first `takeOver` effect for this GitRepo; Infinity before. */
  sinceMs: number;
  /** When the other shards' streams are read next; 0 means at once. */
  readAtMs: number;
  /** The outcome of the last `takeOver` effect; "" before. */
  outcome: string;
}

export function newHandover(): Handover {
  return { arrivals: new Map(), isInFlight: false, elsewhere: new Map() };
}

/** True if the stream's GitRepo has moved to another shard, which reports on it from then on. */
export function hasMovedToOtherShard(handover: Handover, stream: StreamState): boolean {
  return stream.orphanedFor === "moved" || isElsewhere(handover, stream);
}

/** True while the stream's GitRepo exists in another shard, or is on its way back. */
export function isInAnotherShard(handover: Handover, stream: StreamState): boolean {
  return isElsewhere(handover, stream) || handover.arrivals.has(stream.gitRepoUid);
}

function isElsewhere({ elsewhere }: Handover, stream: StreamState): boolean {
  return elsewhere.get(getStreamGitRepoName(stream))?.uid === stream.gitRepoUid;
}

export function getHandoverDueMs({ arrivals, isInFlight }: Handover): number {
  let next = Infinity;
  if (!isInFlight) for (const { readAtMs } of arrivals.values()) next = Math.min(next, readAtMs);
  return next;
}
