import type { Relation, RelationOrUnknown } from "./relation.ts";

/**
 * A commit that a stream's receiver has received or may have received. Within an epoch, each commit descends from the previous
 * one. A rollback, a rewritten history or an unknown relation starts a new epoch.
 */
export interface Position {
  readonly epoch: number;
  readonly commit: string;
}

export interface CommitCandidate {
  readonly commit: string;
  /** True if this is known to be Fleet's desired commit (`Rollout.wanted`). Only then can an older commit be reported. */
  readonly wanted: boolean;
}

/**
 * The result of the order table (src/core/git/README.md#the-order-table) for a candidate.
 * - admit: report it. `relation` is its relation to the commit `base`, which is "" if nothing was reported before.
 * - awaitGit: a relation is not known yet.
 * - unconfirmed: behind or diverged, and not known to be desired. It is stale until the branch head or later polls confirm it.
 */
export type Admission =
  | {
      readonly kind: "admit";
      readonly relation: "first" | "same" | "ahead" | "diverged" | "unknownEver" | "behind";
      readonly base: string;
      readonly epoch: number;
    }
  | { readonly kind: "awaitGit" }
  | { readonly kind: "unconfirmed"; readonly reason: "behind" | "diverged" };

export type Admitted = Extract<Admission, { kind: "admit" }>;

/**
 * Compares a candidate with every position that the receiver may have received. Using only the acknowledged position would break
 * the order after a crash or a lost response (src/core/delivery/storage/why-intents-are-stored-first.md).
 * `seen` is in send order. `relationTo(base)` returns the candidate's relation to `base`.
 */
export function admitCommit(
  { seen, candidate }: { seen: readonly Position[]; candidate: CommitCandidate },
  relationTo: (base: string) => RelationOrUnknown,
): Admission {
  if (seen.length === 0) return { kind: "admit", relation: "first", base: "", epoch: 0 };
  const compared = seen.map((position) => ({ position, relation: relationTo(position.commit) }));
  if (compared.some(({ relation }) => relation === "unknownYet")) return { kind: "awaitGit" };

  const epoch = Math.max(...seen.map((position) => position.epoch));
  const relations = new Set<Relation>(compared.map(({ relation }) => relation as Relation));
  // Use the first match: the acknowledged position comes first, and it is known to have been delivered.
  const findBase = (relation: Relation) => compared.find((it) => it.relation === relation)?.position.commit ?? "";
  const lastNonAncestor = compared.findLastIndex(({ relation }) => relation !== "same" && relation !== "ahead");
  const forwardRelation = relations.has("ahead") ? "ahead" : "same";
  // The candidate contains every commit that the receiver may have, so the epoch continues.
  if (lastNonAncestor === -1) return { kind: "admit", relation: forwardRelation, base: findBase(forwardRelation), epoch };
  // An earlier try to report the same transition may have started the new epoch already. For example, if `seen` is B in epoch
  // 0 and the unacknowledged rollback to A in epoch 1, then A stays in epoch 1.
  const isEpochOpen = seen
    .slice(lastNonAncestor + 1)
    .some((position) => position.epoch === epoch && position.commit === candidate.commit);
  const nextEpoch = isEpochOpen ? epoch : epoch + 1;
  const newer = compared.findLast(({ relation }) => relation === "behind");
  if (newer !== undefined) {
    if (!candidate.wanted) return { kind: "unconfirmed", reason: "behind" };
    const { commit } = newer.position;
    return { kind: "admit", relation: "behind", base: commit, epoch: nextEpoch };
  }
  if (relations.has("diverged")) {
    if (!candidate.wanted) return { kind: "unconfirmed", reason: "diverged" };
    return { kind: "admit", relation: "diverged", base: findBase("diverged"), epoch: nextEpoch };
  }
  return { kind: "admit", relation: "unknownEver", base: findBase("unknownEver"), epoch: nextEpoch };
}
