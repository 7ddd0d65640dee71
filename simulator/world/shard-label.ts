/** The label that assigns GitRepos and their derived objects to a shard of Fleet's controllers (fleet-facts §4). */
export const shardLabel = "fleet.cattle.io/shard-ref";
