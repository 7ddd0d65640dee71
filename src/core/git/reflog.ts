import { hash } from "node:crypto";
import type { RelationLookup } from "./relation.ts";

// Git cannot order two releases on different branches, so they are ordered by when the GitRepo picked them up. This reflog works
// like a browser's history: going back does not reorder it, and a new commit replaces the releases that were rolled back.

/** A commit that a GitRepo picked up. Both ids are short, because every stream stores its reflog. */
export interface ReflogEntry {
  /** An abbreviated SHA. */
  readonly commit: string;
  /** A hash of the branch or the pin that brought it; "" if that is not known. */
  readonly ref: string;
  /** runs: the last commit that was seen ready. ran: the commit was ready earlier. seen: it was never seen ready. */
  readonly state: "seen" | "ran" | "runs";
}

/** A GitRepo's current commit, and the branch or pin that it follows. `ref` is null if the commit may be from another ref. */
export interface ReflogUpdate {
  readonly commit: string;
  readonly ref: { readonly branch: string; readonly revision: string } | null;
  /** True if the GitRepo had another commit in the previous evaluation. */
  readonly isNew: boolean;
  readonly isReady: boolean;
}

export const reflogEntriesMax = 20;
const commitLength = 12;
const refLength = 6;

/** An entry for a commit whose ref is not known. */
export function newReflogEntry(commit: string, state: ReflogEntry["state"]): ReflogEntry {
  return { commit: commit.slice(0, commitLength), ref: "", state };
}

/** Adds the GitRepo's current commit. Returns the same array if nothing has changed. */
export function updateReflog(
  reflog: readonly ReflogEntry[],
  { commit, ref, isNew, isReady }: ReflogUpdate,
): readonly ReflogEntry[] {
  const existing = reflog[findEntryIndex(reflog, commit)];
  // After a spec change, Fleet still shows the previous commit for a while. That commit keeps its ref, unless it becomes ready.
  if (commit === "" || (existing !== undefined && !isNew && !isReady)) return reflog;
  const entry = { ...newReflogEntry(commit, existing?.state ?? "seen"), ref: ref === null ? "" : hashRef(ref) };
  if (existing?.ref === entry.ref && existing.state === "runs") return reflog;
  // A return to a commit that has run does not reorder the reflog. A commit that never ran moves to the end when it returns.
  const keepsPosition = existing !== undefined && (existing.state !== "seen" || !isNew);
  const updated = keepsPosition ? reflog.map((it) => (it === existing ? entry : it)) : appendEntry(reflog, entry);
  return isReady ? markCommitRunning(updated, commit) : updated;
}

/** Records that every cluster runs `commit`. */
export function markCommitRunning(reflog: readonly ReflogEntry[], commit: string): readonly ReflogEntry[] {
  const running = reflog[findEntryIndex(reflog, commit)];
  if (running === undefined || running.state === "runs") return reflog;
  return reflog.map((it): ReflogEntry => {
    if (it === running) return { ...it, state: "runs" };
    return it.state === "runs" ? { ...it, state: "ran" } : it;
  });
}

/** True if `commit` is the last commit that was seen ready. */
export function isCommitRunning(reflog: readonly ReflogEntry[] | undefined, commit: string): boolean {
  return reflog?.[findEntryIndex(reflog, commit)]?.state === "runs";
}

/** True if `head` ran before the GitRepo picked up `base`. Going from `base` to `head` is then a rollback. */
export function isRollbackInReflog(reflog: readonly ReflogEntry[] | undefined, base: string, head: string): boolean {
  if (reflog === undefined) return false;
  const index = findEntryIndex(reflog, head);
  return index !== -1 && reflog[index]?.state !== "seen" && index < findEntryIndex(reflog, base);
}

/**
 * Wraps git's relation, so that a return to a diverged commit is "behind". Use it for order, not to test what a commit contains.
 */
export function addReflogOrder(relation: RelationLookup, reflog: readonly ReflogEntry[] | undefined): RelationLookup {
  return (base, head) => {
    const inGit = relation(base, head);
    return inGit === "diverged" && isRollbackInReflog(reflog, base, head) ? "behind" : inGit;
  };
}

/** True if the same branch or tag is known to have brought both commits. If they diverge, its history was rewritten. */
export function haveSameRef(reflog: readonly ReflogEntry[] | undefined, one: string, other: string): boolean {
  const [first = "", second] = [one, other].map((it) => reflog?.[findEntryIndex(reflog, it)]?.ref);
  return first !== "" && first === second;
}

function findEntryIndex(reflog: readonly ReflogEntry[], commit: string): number {
  const short = commit.slice(0, commitLength);
  return reflog.findLastIndex((it) => it.commit === short);
}

function hashRef({ branch, revision }: NonNullable<ReflogUpdate["ref"]>): string {
  return hash("sha256", revision === "" ? `branch ${branch}` : `revision ${revision}`, "hex").slice(0, refLength);
}

/** Also drops the releases that were rolled back, so that deploying one of them later is not a rollback. */
function appendEntry(reflog: readonly ReflogEntry[], entry: ReflogEntry): readonly ReflogEntry[] {
  const running = reflog.findIndex((it) => it.state === "runs");
  const isRolledBack = (it: ReflogEntry, index: number) => running !== -1 && index > running && it.state === "ran";
  return trimReflog([...reflog.filter((it, index) => it.commit !== entry.commit && !isRolledBack(it, index)), entry]);
}

/**
 * Drops one entry of the older half if there are too many. The last commit that ran from each branch or pin is kept longest,
 * because people roll back to these commits.
 */
function trimReflog(reflog: readonly ReflogEntry[]): readonly ReflogEntry[] {
  if (reflog.length <= reflogEntriesMax) return reflog;
  const older = reflog.slice(0, -reflogEntriesMax / 2).filter((it) => it.state !== "runs");
  const isSuperseded = (it: ReflogEntry) => reflog.findLast(({ ref, state }) => ref === it.ref && state !== "seen") !== it;
  const evicted = older.find((it) => it.state === "seen") ?? older.find(isSuperseded) ?? older[0];
  return reflog.filter((it) => it !== evicted);
}
