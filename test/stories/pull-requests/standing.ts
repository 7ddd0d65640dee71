import { below, faultsIn, isBroken, type Markers, pathIn } from "./files.ts";
import { areSame, type GitRepoRecord, type Merged, type Rest, type Tree } from "./record.ts";

/**
 * How much of a change a tree contains.
 * - whole: every line that the change added, and none that it removed
 * - gone: the opposite, or the tree is older than the change
 * - part: anything else, for example after a later change of the same line
 */
export type Content = "whole" | "part" | "gone";

/** The state of one pull request in one GitRepo, derived from the files. */
export interface Standing {
  /** It added or removed a line below the GitRepo's folder. */
  readonly touches: boolean;
  /** Fleet's desired commit contains the pull request's own commit. */
  readonly hasArrived: boolean;
  readonly contentIn: (tree: Tree) => Content;
  /** Its content in Fleet's desired tree, and in the running tree. */
  readonly wanted: Content;
  readonly running: Content;
  /**
   * The clusters have run, at least briefly, a tree with all of it (or with only a part). If it has no lines in this GitRepo, its
   * arrival is enough.
   */
  readonly hasRun: boolean;
  readonly hasRunInPart: boolean;
  /** All of it was running at a rest, and it has not been removed since. */
  readonly staysDeployed: boolean;
  /** Its commit and at least part of its content were present before and throughout the last round. */
  readonly hasStayed: boolean;
  /** Fleet may have seen a tree without it since the last rest at which it was whole. */
  readonly wasGone: boolean;
  /** Fleet may have seen it in a broken tree. */
  readonly mayHaveFailed: boolean;
  /**
   * The last change to its lines is a single pull request or commit that reverts them all and changes nothing else in this
   * GitRepo.
   */
  readonly hasInverse: boolean;
  /** It adds a line that no cluster can apply. */
  readonly breaks: boolean;
  /**
   * The index of the rest since which it has been in the desired tree, if its arrival changed this GitRepo's files. It must then
   * be reported.
   */
  readonly owedSince: number | null;
  /** A cherry-pick brought its change. Only the comment reports that. */
  readonly isOwedAsCopy: boolean;
  /** It arrived on its own, is whole, and its files have not changed since. Its state is unambiguous. */
  readonly isPlain: boolean;
}

export function standingOf(record: GitRepoRecord, request: Merged): Standing {
  const { app, merged, rests } = record;
  const { adds, removes } = changeIn(app, request);
  const touches = adds.length + removes.length > 0;
  const now = rests.at(-1)!;
  const copies = merged.filter((it) => it.original?.name === request.name);
  const isIn = (tree: Tree) => hasCome(record, request, tree) || copies.some((it) => tree.arrived.has(it.name));
  // If a line was restored and then removed by another change, the removal belongs to that other change.
  const isOwnRemoval = (line: string, tree: Tree) => {
    const removers = laterThan(record, request).filter((it) => it.kind !== "promote" && it.removes.includes(line));
    const last = removers.findLast((it) => hasCome(record, it, tree));
    return !tree.markers.has(line) && (last === undefined || adds.every((it) => last.adds.includes(it)));
  };
  const isWhole = (markers: Markers) => adds.every((it) => markers.has(it)) && removes.every((it) => !markers.has(it));
  const contentIn = (tree: Tree): Content => {
    if (isWhole(tree.markers)) return "whole";
    const hasAny = adds.some((it) => tree.markers.has(it)) || removes.some((it) => isOwnRemoval(it, tree));
    return hasAny && isIn(tree) ? "part" : "gone";
  };
  const offered = rests.flatMap((it) => it.offered);
  // Only a change has lines of its own. For the other kinds, the same files can be present without the merge.
  const isOwn = touches && (request.kind === "change" || request.kind === "stacked");
  const sinceArrival = offered.some(isIn) ? offered.slice(offered.findIndex(isIn)) : [];
  // Fleet does not redeploy the same content, so a tree counts as run if an equal one has run.
  const ran = (isOwn ? offered : sinceArrival).filter((tree) => now.ran.some(isLike(tree)));
  const wasGoneAt = (index: number) => {
    const lastWhole = rests.slice(0, index + 1).findLastIndex((it) => isIn(it.wanted) && isWhole(it.wanted.markers));
    return offeredAfter(rests.slice(0, index + 1), lastWhole).some((it) => isIn(it) && contentIn(it) === "gone");
  };
  const since = (bringers: readonly Merged[]) => {
    const isHere = ({ wanted }: Rest, index: number) =>
      bringers.some((it) => wanted.arrived.has(it.name)) && (isWhole(wanted.markers) || !wasGoneAt(index));
    const before = rests.findLastIndex((it, index) => !isHere(it, index));
    const [was, is] = [rests[before]!.wanted, rests[before + 1]?.wanted];
    // A promotion is reported once. If one of its changes is restored later, it arrives with another promotion.
    const isAgain = request.kind === "promote" && was.arrived.has(request.name);
    return touches && is !== undefined && !isWhole(was.markers) && !areSame(was.markers, is.markers) && !isAgain
      ? before + 1
      : null;
  };
  // A healthy change has run, and its revert arrived together with the revert of that revert.
  const fromFirstRun = now.ran.slice(now.ran.findIndex((it) => isWhole(it.markers)));
  const hasChangedNothing =
    adds.length > 0 && fromFirstRun.every((it) => isWhole(it.markers)) && !fromFirstRun[0]!.arrived.has(request.name);
  const isThere = (tree: Tree) => tree.arrived.has(request.name) && contentIn(tree) !== "gone";
  const lastRun = rests.findLastIndex(({ wanted }) => isThere(wanted) && isWhole(wanted.markers) && !isBroken(wanted.markers));
  const wanted = contentIn(now.wanted);
  return {
    touches,
    hasArrived: now.wanted.arrived.has(request.name),
    contentIn,
    wanted,
    running: contentIn(offered.findLast(isLike(now.running)) ?? now.running),
    hasRun: touches ? ran.some((it) => contentIn(it) === "whole") : sinceArrival.length > 0,
    hasRunInPart: ran.some((it) => contentIn(it) === "part"),
    staysDeployed: lastRun !== -1 && offeredAfter(rests, lastRun).every(isThere),
    hasStayed: [rests.at(-2)!.wanted, ...now.offered].every(isThere),
    wasGone: wasGoneAt(rests.length - 1),
    mayHaveFailed: offered.some((it) => isIn(it) && isBroken(it.markers)),
    hasInverse: hasInverse(record, request),
    breaks: isBroken(adds),
    owedSince: request.kind === "revert" && hasChangedNothing ? null : since([request]),
    isOwedAsCopy: since(copies.filter((it) => it.original?.isNamed)) !== null,
    isPlain: wanted === "whole" && isLeftAlone(record, request),
  };
}

/** A later promotion brings the files of a pull request, even if a squash omits its commit. */
export function hasCome(record: GitRepoRecord, request: Merged, { arrived }: Tree): boolean {
  const carriers = laterThan(record, request).filter((it) => it.kind === "promote");
  return [request, ...carriers].some((it) => arrived.has(it.name));
}

export function changeIn(app: string, { adds, removes }: Merged): Pick<Merged, "adds" | "removes"> {
  return { adds: below(app, adds), removes: below(app, removes) };
}

export function hasFaultOf({ markers }: Tree, lines: readonly string[]): boolean {
  return faultsIn(markers).some((it) => faultsIn(lines).includes(it));
}

export function laterThan({ merged }: GitRepoRecord, request: Merged): readonly Merged[] {
  return merged.slice(merged.indexOf(request) + 1);
}

function hasInverse(record: GitRepoRecord, request: Merged): boolean {
  const { adds, removes } = changeIn(record.app, request);
  const arrived = laterThan(record, request).filter(
    (it) => it.kind !== "promote" && record.rests.at(-1)!.wanted.arrived.has(it.name),
  );
  const last = arrived.findLast((it) => [...it.adds, ...it.removes].some((line) => [...adds, ...removes].includes(line)));
  if (last === undefined || (last.number === 0 && last.commits.length > 1)) return false;
  const other = changeIn(record.app, last);
  return areSame(new Set(adds), new Set(other.removes)) && areSame(new Set(removes), new Set(other.adds));
}

function isLeftAlone(record: GitRepoRecord, request: Merged): boolean {
  const pathsOf = (it: Merged) => Object.values(changeIn(record.app, it)).flat().map(pathIn);
  const isCarried = request.kind === "stacked" || (record.branch === "production" && request.into === "main");
  // A fast-forward also leaves the promotion on main, but the promotion has changed nothing there.
  const others = laterThan(record, request).filter((it) => it.kind !== "promote" || record.branch !== "main");
  const arrived = others.filter(({ name }) => record.rests.some((rest) => rest.offered.some((it) => it.arrived.has(name))));
  return !isCarried && arrived.flatMap(pathsOf).every((it) => !pathsOf(request).includes(it));
}

function offeredAfter(rests: readonly Rest[], index: number): readonly Tree[] {
  return rests.slice(index + 1).flatMap((it) => it.offered);
}

const isLike = (one: Tree) => (other: Tree) => areSame(one.markers, other.markers);
