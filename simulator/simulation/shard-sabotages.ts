import { type Sabotage, sabotage } from "./sabotage.ts";

/** Sabotages of a GitRepo's move to another shard. */
export const shardSabotages: Readonly<Record<string, Sabotage>> = {
  "other-shard-forgotten": sabotage("a GitRepo that comes from another shard is treated as new", {
    store: (store) => ({ ...store, loadOthers: async () => [] }),
  }),
  "moved-taken-for-deleted": sabotage("a GitRepo that moved to another shard is treated as deleted", {
    fleet: (it) => (it.kind === "elsewhere" ? { kind: "remove", recordKind: "GitRepo", uid: it.gitRepo.uid } : it),
  }),
};
