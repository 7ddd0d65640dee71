import type { NotificationReport } from "../core/state/core-effect.ts";

/** The status of a Notification in one shard. */
export interface ShardStatus {
  readonly streams: NotificationReport["streams"];
  /** RFC 3339, "" where nothing was sent. */
  readonly lastSentTime: string;
  readonly lastError: string;
  /** Why something does not arrive: one word, and a sentence; "" where all does. */
  readonly reason: string;
  readonly message: string;
}

/** By the shard's name; "" for the one without. */
export type ShardStatuses = Readonly<Record<string, ShardStatus>>;

/** The status of all shards together: their streams, the last that was sent, and what is wrong in any of them, the own one first. */
export function joinShards(own: ShardStatus, others: ShardStatuses): ShardStatus {
  const named = Object.entries(others).map(([shard, it]) => ({ ...it, message: `${nameOf(shard)}: ${it.message}` }));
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

function nameOf(shard: string): string {
  return shard === "" ? "the GitRepos without a shard" : `shard ${shard}`;
}
