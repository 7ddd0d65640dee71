import { below, faultsIn, isBroken, type Markers, pathIn } from "./files.ts";
import { areSame, type GitRepoRecord, type Merged, type Rest, type Tree } from "./record.ts";

/**
 * How much of a change a tree has. whole: every line that it added, and none that it removed · gone: the opposite, or the tree is
 * from before it · part: anything else, as after a later change of the same line.
 */
export type Content = "whole" | "part" | "gone";

/** What the files say of one pull request in one GitRepo. */
export interface Standing {
  /** It added or removed a line below the GitRepo's folder. */
  readonly touches: boolean;
  /** Its own commit is in the one that Fleet wants. */
  readonly hasArrived: boolean;
  readonly contentIn: (tree: Tree) => Content;
  /** Of the tree that Fleet wants, and of the one that runs. */
  readonly wanted: Content;
  readonly running: Content;
  /** The clusters have run a tree with all of it, or one with only a part, if only for a moment. Without lines here, to arrive is enough. */
  readonly hasRun: boolean;
  readonly hasRunInPart: boolean;
  /** It ran whole at a rest, and has not been taken away since. */
  readonly staysDeployed: boolean;
  /** Its commit, and at least a part of it, were there before the last round and all through it. */
  readonly hasStayed: boolean;
  /** Fleet may have seen it gone since the last rest at which it was whole. */
  readonly wasGone: boolean;
  /** Fleet may have seen it in a broken tree. */
  readonly mayHaveFailed: boolean;
  /** The last change of its lines is one pull request or one commit, which takes them all back and does nothing else here. */
  readonly hasInverse: boolean;
  /** It adds a line that no cluster can apply. */
  readonly breaks: boolean;
  /** The index of the rest since which it has been wanted, if its arrival changed the files here. Then it must be told. */
  readonly owedSince: number | null;
  /** A cherry-pick brought its change. Only the comment says so. */
  readonly isOwedAsCopy: boolean;
  /** It came by itself, is whole, and nobody has touched its files again. Nothing can be in doubt. */
  readonly isPlain: boolean;
}

export function standingOf(record: GitRepoRecord, request: Merged): Standing {
  const { app, merged, rests } = record;
  const { adds, removes } = changeIn(app, request);
  const touches = adds.length + removes.length > 0;
  const now = rests.at(-1)!;
  const copies = merged.filter((it) => it.original?.name === request.name);
  const isIn = (tree: Tree) => hasCome(record, request, tree) || copies.some((it) => tree.arrived.has(it.name));
  // A line that was restored, and then removed by another change, is missing for that change's sake.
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
  // Only a change has lines of its own. For the others, the same files can be there without them.
  const isOwn = touches && (request.kind === "change" || request.kind === "stacked");
  const sinceArrival = offered.some(isIn) ? offered.slice(offered.findIndex(isIn)) : [];
  // Fleet does not deploy the same content again, so a tree has also run if an equal one has.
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
    // A promotion is told once. A change of it that is restored later comes with another promotion.
    const isAgain = request.kind === "promote" && was.arrived.has(request.name);
    return touches && is !== undefined && !isWhole(was.markers) && !areSame(was.markers, is.markers) && !isAgain
      ? before + 1
      : null;
  };
  // A sound change has run, and its revert came together with the revert of that.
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

/** A later promotion brings the files of a pull request, also if a squash leaves its commit behind. */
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
  // The promotion that a fast-forward also leaves on main has touched nothing there.
  const others = laterThan(record, request).filter((it) => it.kind !== "promote" || record.branch !== "main");
  const arrived = others.filter(({ name }) => record.rests.some((rest) => rest.offered.some((it) => it.arrived.has(name))));
  return !isCarried && arrived.flatMap(pathsOf).every((it) => !pathsOf(request).includes(it));
}

function offeredAfter(rests: readonly Rest[], index: number): readonly Tree[] {
  return rests.slice(index + 1).flatMap((it) => it.offered);
}

const isLike = (one: Tree) => (other: Tree) => areSame(one.markers, other.markers);
