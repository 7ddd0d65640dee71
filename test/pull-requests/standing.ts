import { type GitRepoRecord, isBroken, type Markers, type Merged, type Rest } from "./record.ts";

/** What the files say of one pull request in one GitRepo. */
export interface Standing {
  /** It added or removed a marker below the GitRepo's folder. */
  readonly touches: boolean;
  readonly hasArrived: boolean;
  /** Its change is in the tree that runs, has been in one that ran, and is in the tree that Fleet wants. */
  readonly runs: boolean;
  readonly hasRun: boolean;
  readonly isWanted: boolean;
  /** It is a promotion, and a commit that contains it has run, perhaps after a part was reverted. Only its row can say that. */
  readonly hasRunInPart: boolean;
  /** The index of the rest since which it has been wanted, if its arrival changed the files here. Then it must be told. */
  readonly owedSince: number | null;
  /** A cherry-pick brought its change. Only the comment says so. */
  readonly isOwedAsCopy: boolean;
  /** It adds a marker that no cluster can apply. */
  readonly breaks: boolean;
  readonly holdsIn: (markers: Markers) => boolean;
}

export function standingOf({ app, merged, rests }: GitRepoRecord, request: Merged): Standing {
  const { adds, removes } = changeIn(app, request);
  const touches = adds.length + removes.length > 0;
  const holdsIn = (markers: Markers) => adds.every((it) => markers.has(it)) && removes.every((it) => !markers.has(it));
  const now = rests.at(-1)!;
  const hasArrived = now.arrived.has(request.name);
  const copies = merged.filter((it) => it.original === request.name).map((it) => it.name);
  // A later promotion brings its files, also if a squash leaves its commit behind.
  const later = merged.slice(merged.indexOf(request) + 1);
  const carriers = later.filter((it) => it.kind === "promote").map((it) => it.name);
  const hasEverArrived = rests.some((rest) => [request.name, ...copies, ...carriers].some((it) => rest.arrived.has(it)));
  // Only a change has a marker of its own. For the others, the same files can be there without them.
  const isOwn = touches && request.kind === "change";
  const hasRun = (isOwn || hasEverArrived) && now.ran.some((it) => holdsIn(it.markers));
  const isPromoted = request.kind === "promote" && hasArrived && hasRun;
  // A sound change has run, and its revert came together with the revert of that.
  const fromFirstRun = now.ran.slice(now.ran.findIndex((it) => holdsIn(it.markers)));
  const hasChangedNothing =
    adds.length > 0 && fromFirstRun.every((it) => holdsIn(it.markers)) && !fromFirstRun[0]!.arrived.has(request.name);
  const healthy = rests.filter((it) => !isBroken(it.wanted));
  const since = (names: readonly string[]) => {
    const isHere = (rest: Rest) => holdsIn(rest.wanted) && names.some((it) => rest.arrived.has(it));
    const before = rests.findLastIndex((it) => !isHere(it));
    // A promotion is told once. A change of it that is restored later comes with another promotion.
    const isAgain = request.kind === "promote" && rests[before]!.arrived.has(request.name);
    return touches && isHere(now) && !holdsIn(rests[before]!.wanted) && !isAgain ? before + 1 : null;
  };
  return {
    touches,
    hasArrived,
    // A promotion stays deployed when one of the changes that it carried is reverted.
    runs: isPromoted || (hasRun && holdsIn(now.running)),
    hasRun,
    isWanted: holdsIn(now.wanted),
    hasRunInPart: request.kind === "promote" && [...now.ran, ...healthy].some((it) => it.arrived.has(request.name)),
    owedSince: request.kind === "revert" && hasChangedNothing ? null : since([request.name]),
    isOwedAsCopy: since(copies) !== null,
    breaks: isBroken(adds),
    holdsIn,
  };
}

export function changeIn(app: string, { adds, removes }: Merged): Pick<Merged, "adds" | "removes"> {
  const isBelow = (path: string) => path.startsWith(`${app}/`);
  return { adds: adds.filter(isBelow), removes: removes.filter(isBelow) };
}
