import { hash } from "node:crypto";
import type { RelationOf } from "./relation.ts";

// Git cannot order two releases on different branches, so they are ordered by when they came to the GitRepo. The list works like
// a browser's history: going back does not reorder it, and a new commit replaces the releases that were rolled back.

/** A commit that came to a GitRepo. Both ids are short, because every stream stores its visits. */
export interface Visit {
  /** The first digits of the commit. */
  readonly commit: string;
  /** A hash of the branch or the pin that brought it; "" if that is not known. */
  readonly ref: string;
  /** runs: the last commit that was seen ready. ran: the commit was ready earlier. seen: it was never seen ready. */
  readonly state: "seen" | "ran" | "runs";
}

/** A GitRepo's current commit, and the branch or pin that it follows. `ref` is null if the commit may be from another ref. */
export interface Visitor {
  readonly commit: string;
  readonly ref: { readonly branch: string; readonly revision: string } | null;
  /** True if the GitRepo had another commit in the previous pass. */
  readonly isNew: boolean;
  readonly isReady: boolean;
}

export const visitsMax = 20;
const commitLength = 12;
const refLength = 6;

/** A visit for a commit of which only the outcome is known. */
export function visitOf(commit: string, state: Visit["state"]): Visit {
  return { commit: commit.slice(0, commitLength), ref: "", state };
}

/** Updates the visits with the GitRepo's current commit. Returns `visits` itself if there is nothing new. */
export function visitsAfter(visits: readonly Visit[], { commit, ref, isNew, isReady }: Visitor): readonly Visit[] {
  const known = visits[indexOf(visits, commit)];
  // After a change of the spec, Fleet still shows the former commit for a while. That commit keeps its ref, unless it gets ready.
  if (commit === "" || (known !== undefined && !isNew && !isReady)) return visits;
  const visit = { ...visitOf(commit, known?.state ?? "seen"), ref: ref === null ? "" : hashOf(ref) };
  if (known?.ref === visit.ref && known.state === "runs") return visits;
  const keepsPlace = known !== undefined && (known.state !== "seen" || !isNew);
  const placed = keepsPlace ? visits.map((it) => (it === known ? visit : it)) : appended(visits, visit);
  return isReady ? withRunning(placed, commit) : placed;
}

/** Records that every cluster runs `commit`. */
export function withRunning(visits: readonly Visit[], commit: string): readonly Visit[] {
  const running = visits[indexOf(visits, commit)];
  if (running === undefined || running.state === "runs") return visits;
  return visits.map((it): Visit =>
    it === running ? { ...it, state: "runs" } : it.state === "runs" ? { ...it, state: "ran" } : it,
  );
}

/** True if `commit` is the last commit that was seen ready. */
export function isRunning(visits: readonly Visit[] | undefined, commit: string): boolean {
  return visits?.[indexOf(visits, commit)]?.state === "runs";
}

/** True if `head` ran before `base` came. Going from `base` to `head` is then a rollback. */
export function isReturn(visits: readonly Visit[] | undefined, base: string, head: string): boolean {
  if (visits === undefined) return false;
  const index = indexOf(visits, head);
  return index !== -1 && visits[index]?.state !== "seen" && index < indexOf(visits, base);
}

/** Git's relation, except that a return to a diverged commit is "behind". This gives the order, not what a commit contains. */
export function withReturns(relation: RelationOf, visits: readonly Visit[] | undefined): RelationOf {
  return (base, head) => {
    const inGit = relation(base, head);
    return inGit === "diverged" && isReturn(visits, base, head) ? "behind" : inGit;
  };
}

/** True if the same branch or tag is known to have brought both commits. If they diverge, its history was rewritten. */
export function isOfSameRef(visits: readonly Visit[] | undefined, one: string, other: string): boolean {
  const [first = "", second] = [one, other].map((it) => visits?.[indexOf(visits, it)]?.ref);
  return first !== "" && first === second;
}

function indexOf(visits: readonly Visit[], commit: string): number {
  const short = commit.slice(0, commitLength);
  return visits.findLastIndex((it) => it.commit === short);
}

function hashOf({ branch, revision }: NonNullable<Visitor["ref"]>): string {
  return hash("sha256", revision === "" ? `branch ${branch}` : `revision ${revision}`, "hex").slice(0, refLength);
}

/** Appends a visit, and drops the releases that were rolled back, so that deploying one of them later is not a rollback. */
function appended(visits: readonly Visit[], visit: Visit): readonly Visit[] {
  const running = visits.findIndex((it) => it.state === "runs");
  const isTakenBack = (it: Visit, index: number) => running !== -1 && index > running && it.state === "ran";
  return trimmed([...visits.filter((it, index) => it.commit !== visit.commit && !isTakenBack(it, index)), visit]);
}

/**
 * Drops one visit of the older half if there are too many. The last commit that ran from each branch or pin is kept longest,
 * because people roll back to these commits.
 */
function trimmed(visits: readonly Visit[]): readonly Visit[] {
  if (visits.length <= visitsMax) return visits;
  const older = visits.slice(0, -visitsMax / 2).filter((it) => it.state !== "runs");
  const isFollowed = (it: Visit) => visits.findLast(({ ref, state }) => ref === it.ref && state !== "seen") !== it;
  const forgotten = older.find((it) => it.state === "seen") ?? older.find(isFollowed) ?? older[0];
  return visits.filter((it) => it !== forgotten);
}
