import type { NotificationReport } from "../core/state/core-effect.ts";

/** The status of a Notification in one shard. */
export interface ShardStatus {
  readonly streams: NotificationReport["streams"];
  /** RFC 3339, "" if nothing was sent. */
  readonly lastSentTime: string;
  readonly lastError: string;
  /** Why delivery fails, as a code; `message` has the explanation. Both are "" if nothing fails. */
  readonly reason: string;
  readonly message: string;
}

/** By shard name; "" is the unsharded process. */
export type ShardStatuses = Readonly<Record<string, ShardStatus>>;

/** Combines all shards: the sum of their streams, the latest send time, and the first error, starting with this shard. */
export function mergeShardStatuses(own: ShardStatus, others: ShardStatuses): ShardStatus {
  const named = Object.entries(others).map(([shard, it]) => ({ ...it, message: `${describeShard(shard)}: ${it.message}` }));
  const all = [own, ...named];
  const sum = (count: keyof ShardStatus["streams"]) => all.reduce((total, { streams }) => total + streams[count], 0);
  const { reason, message } = all.find((it) => it.reason !== "") ?? own;
  return {
    streams: { total: sum("total"), pending: sum("pending"), failing: sum("failing") },
    lastSentTime: all.reduce((last, { lastSentTime }) => (lastSentTime > last ? lastSentTime : last), ""),
    lastError: all.find((it) => it.lastError !== "")?.lastError ?? "",
    reason,
    message,
  };
}

function describeShard(shard: string): string {
  return shard === "" ? "the GitRepos without a shard" : `shard ${shard}`;
}
