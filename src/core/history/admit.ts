import type { Relation, RelationOrUnknown } from "./relation.ts";

/**
 * A commit that a stream's receiver has seen or may have seen. Within an epoch each is known to descend from the one before: with every rollback, with
 * every rewritten history, and where nobody can tell, a new one begins.
 */
export interface Position {
  readonly epoch: number;
  readonly commit: string;
}

export interface Candidate {
  readonly commit: string;
  /** True where Fleet is known to want this commit (Rollout.wanted): the only way for an older one to be told. */
  readonly wanted: boolean;
}

/**
 * What the order table (docs/guarantees.md#order) says of a candidate.
 *
 * - admit: tell it. `base`: to which commit it has this relation; "" where nothing was told.
 * - hold: it cannot be told yet: a relation is missing.
 * - unconfirmed: behind or diverged, and not known to be what Fleet wants: stale until the branch's head or later polls confirm it.
 */
export type Admission =
  | {
      readonly kind: "admit";
      readonly relation: "first" | "same" | "ahead" | "diverged" | "unknownEver" | "behind";
      readonly base: string;
      readonly epoch: number;
    }
  | { readonly kind: "awaitHistory" }
  | { readonly kind: "unconfirmed"; readonly reason: "behind" | "diverged" };

/**
 * Compares a candidate with everything that the receiver may have seen: the acknowledged position and every attempt since then. Comparing
 * with the acknowledged one alone breaks the order after a crash or a lost answer (docs/decisions/0002-possible-is-stored-before-the-send.md).
 *
 * `seen` is in the order in which it was told, `relationTo(base)` says how the candidate stands to `base`.
 */
export function admit(
  { seen, candidate }: { seen: readonly Position[]; candidate: Candidate },
  relationTo: (base: string) => RelationOrUnknown,
): Admission {
  if (seen.length === 0) return { kind: "admit", relation: "first", base: "", epoch: 0 };
  const compared = seen.map((position) => ({ position, relation: relationTo(position.commit) }));
  if (compared.some(({ relation }) => relation === "unknownYet")) return { kind: "awaitHistory" };

  const epoch = Math.max(...seen.map((position) => position.epoch));
  const relations = new Set<Relation>(compared.map(({ relation }) => relation as Relation));
  // The first of them: what is acknowledged stands there, and is known to have been told.
  const baseOf = (relation: Relation) => compared.find((it) => it.relation === relation)?.position.commit ?? "";
  const away = compared.findLastIndex(({ relation }) => relation !== "same" && relation !== "ahead");
  const forwards = relations.has("ahead") ? "ahead" : "same";
  if (away === -1) return { kind: "admit", relation: forwards, base: baseOf(forwards), epoch };
  // An attempt to tell this very step, made after what it steps away from, has opened its epoch already.
  const isOpened = seen.slice(away + 1).some((position) => position.epoch === epoch && position.commit === candidate.commit);
  const opened = isOpened ? epoch : epoch + 1;
  const newer = compared.findLast(({ relation }) => relation === "behind");
  if (newer !== undefined) {
    if (!candidate.wanted) return { kind: "unconfirmed", reason: "behind" };
    const { commit } = newer.position;
    return { kind: "admit", relation: "behind", base: commit, epoch: opened };
  }
  if (relations.has("diverged")) {
    if (!candidate.wanted) return { kind: "unconfirmed", reason: "diverged" };
    return { kind: "admit", relation: "diverged", base: baseOf("diverged"), epoch: opened };
  }
  return { kind: "admit", relation: "unknownEver", base: baseOf("unknownEver"), epoch: opened };
}
