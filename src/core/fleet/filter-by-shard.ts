import type { FleetChange, RecordChange } from "./record.ts";

/** Marks other shards' GitRepos as "elsewhere". Every shard sees all GitRepos, to distinguish a moved one from a deleted one. */
export function filterByShard(change: RecordChange, shard: string): FleetChange {
  if (change.kind !== "put" || change.record.kind !== "GitRepo" || change.record.shard === shard) return change;
  return { kind: "elsewhere", gitRepo: change.record };
}
