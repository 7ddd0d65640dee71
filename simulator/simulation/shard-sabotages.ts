import { type Sabotage, sabotage } from "./sabotage.ts";

/** Sabotages of a GitRepo's move to another shard. */
export const shardSabotages: Readonly<Record<string, Sabotage>> = {
  "other-shard-forgotten": sabotage("a GitRepo that comes from another shard is taken for a new one", {
    store: (store) => ({ ...store, loadOthers: async () => [] }),
  }),
  "moved-taken-for-deleted": sabotage("a GitRepo that was given to another shard is taken for a deleted one", {
    fleet: (it) => (it.kind === "elsewhere" ? { kind: "remove", recordKind: "GitRepo", uid: it.gitRepo.uid } : it),
  }),
};
