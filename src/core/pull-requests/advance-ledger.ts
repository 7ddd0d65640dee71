import { type Landing, type LandingsDelta, flattenLandings } from "../git/landing.ts";
import {
  type FileLocation,
  type FileLocator,
  listOwnFiles,
  listRelevantFolders,
  mayAffectGitRepo,
  findFoldersMovedOut,
  pickNearestLocation,
} from "./folders.ts";
import type { Entry, PendingMatch } from "./entry.ts";
import type { TargetSnapshot } from "./entry-state.ts";
import { type Ledger, getEntryId, isEntryOpen, formatEntryName } from "./ledger.ts";
import {
  type HashedDiff,
  type LaterChange,
  type Trace,
  buildHashedDiff,
  subtractDiffs,
  isFileTraced,
  listTracedLines,
  markTraceUnknown,
  updateTrace,
  createTrace,
  dropTraceHashes,
} from "./trace.ts";

export interface LedgerMove extends LandingsDelta {
  readonly to: TargetSnapshot;
}

export interface LedgerMoveContext {
  readonly locate: FileLocator;
  /** The character that the host puts before a pull request's number. */
  readonly numberPrefix: string;
}

/** Moves the ledger to another commit. New landings get an open entry, and the other entries keep their states. */
export function advanceLedger(ledger: Ledger, move: LedgerMove, context: LedgerMoveContext): Ledger {
  const { to, gained, isExact } = move;
  const editor = new LedgerEditor(ledger, to, context);
  editor.removeLandings(move, `the rollback to ${to.commit.slice(0, 7)}`);
  if (!isExact) editor.markAllUnknown();
  for (const landing of gained) editor.addLanding(landing);
  if (gained.length === 0) editor.markIntact(to.commit);
  return { ...ledger, commit: to.commit, version: ledger.version + 1, entries: [...editor.entries.values()] };
}

/** The fields of a landing that ran before the ledger began. Its success was never reported, and is not reported now. */
const preexistingFields = {
  impact: "own",
  introducedBy: "",
  firstSuccess: { version: 0, ms: 0 },
  version: 0,
  isFilteredOut: true,
} as const;

/** A landing that carries other landings, such as a promotion. `rest` is its diff minus their diffs. */
interface CarrierDiff {
  readonly diff: HashedDiff;
  readonly rest: HashedDiff;
  readonly before: ReadonlyMap<string, Entry>;
}

/** A mutable copy of the entries during one move. */
class LedgerEditor {
  /** By `getEntryId`, oldest first. */
  readonly entries: Map<string, Entry>;
  readonly #from: Ledger;
  readonly #to: TargetSnapshot;
  readonly #context: LedgerMoveContext;

  constructor(from: Ledger, to: TargetSnapshot, context: LedgerMoveContext) {
    this.entries = new Map(from.entries.map((it) => [getEntryId(it), it]));
    this.#from = from;
    this.#to = to;
    this.#context = context;
  }

  removeLandings({ lost, between }: LandingsDelta, name: string): void {
    const all = flattenLandings(lost).filter((it) => it.isPartOfCarrier !== true);
    const isExplained = all.some((it) => this.#locateLanding(it) === "inside");
    for (const landing of all) {
      const existing = this.entries.get(getEntryId(getIdentity(landing)));
      // For a landing that is older than the ledger, only its files can show whether it changed this target.
      const affectedTarget = this.#locateLanding(landing) === (isExplained ? "inside" : "unclear");
      if (existing !== undefined) this.#put({ ...existing, lastPresentIn: this.#from.commit });
      else if (affectedTarget)
        this.#put({
          ...this.#createEntry(landing),
          ...preexistingFields,
          state: { ...this.#to, status: "deployed" },
          lastPresentIn: this.#from.commit,
        });
    }
    this.#applyDiffs({ lost, between, gained: [] }, name);
    // A landing that removed a line looks "whole" again if the landing that added the line is rolled back too. So every entry
    // that is no longer in Fleet's commit is set to "undone". Only an arriving landing can restore it.
    for (const it of this.entries.values()) if (it.lastPresentIn === this.#from.commit) this.#put({ ...it, content: "undone" });
  }

  #applyDiffs({ lost, between, gained }: Omit<LandingsDelta, "isExact">, name: string): void {
    for (const landing of lost.toReversed())
      this.#applyDiff(landing, { diff: getLandingDiff(landing), direction: -1, name, isNext: false });
    if (between !== undefined) this.#applyDiffs(between, name);
    for (const landing of gained) this.#applyDiff(landing, { diff: getLandingDiff(landing), direction: 1, name, isNext: false });
  }

  markAllUnknown(): void {
    for (const entry of this.entries.values()) this.#put({ ...entry, ...markTraceUnknown(entry, "diffUnavailable") });
  }

  /**
   * Sets the landing of `commit` to "whole". Its own commit has all its lines, even if the diffs of the rollback were
   * inconclusive.
   */
  markIntact(commit: string): void {
    for (const it of this.entries.values())
      if (it.commit === commit && it.content === "unknown" && isEntryOpen(it.state) && it.carrier === undefined)
        this.#put({ ...it, ...dropTraceHashes({ ...it, content: "whole" }) });
  }

  /** `carrier` is the name of the landing that brought this one from another branch. */
  addLanding(landing: Landing, carrier?: string): void {
    const isOfCarrier = landing.isPartOfCarrier === true && carrier !== undefined;
    const name = isOfCarrier ? carrier : formatEntryName(getIdentity(landing), this.#context.numberPrefix);
    const diff = getLandingDiff(landing);
    const carried = landing.carries.filter((it) => !this.#isPresent(it));
    const before = new Map(carried.length === 0 ? [] : this.entries);
    for (const it of carried) this.addLanding(it, name);
    const carriedDiffs = carried.flatMap((it) => getLandingDiff(it) ?? []);
    const rest = diff && subtractDiffs(diff, carriedDiffs);
    const relevant = dropUnrelatedFiles(landing, this.#context.locate);
    const restored = this.#applyDiff(relevant, { diff: rest, direction: 1, name, isNext: carrier === undefined });
    if (diff !== null && rest !== null) for (const it of flattenLandings(carried)) this.#checkCarried(it, { diff, rest, before });
    if (!isOfCarrier)
      this.#addEntry(relevant, {
        carrier,
        restoresFailure: restored.some(({ state }) => state.hasFailed === true && state.status !== "rolledBack"),
      });
  }

  /** A carried change was made on another branch, so it counts only as far as its lines are in the carrier's diff. */
  #checkCarried(carried: Landing, { diff, rest, before }: CarrierDiff): void {
    const id = getEntryId(getIdentity(carried));
    const [entry, previous] = [this.entries.get(id), before.get(id)];
    if (entry === undefined || entry.state.status === "deployed") return;
    const lines = listTracedLines(entry);
    const isExplained = lines.every(({ key }) => !rest.lines.has(key));
    // A carried push has its carrier's name, so only the lines show that the push undid the entry, and not the carrier itself.
    if (isExplained && entry.content === "undone") return;
    const isMissing = entry.content === "whole" && lines.some(({ key, delta }) => delta > 0 && !diff.lines.has(key));
    // After a squashed promotion, the next merge omits the revert of a promoted change. Such a revert is not deployed.
    const isOmittedRevert = lines.every(({ key }) => !diff.lines.has(key)) && this.#revertsIntactEntry(entry, before);
    if (!isMissing && !isOmittedRevert && isExplained) return;
    if (isOmittedRevert || lines.some(({ key }) => diff.lines.has(key)))
      this.#put({ ...entry, ...markTraceUnknown({ ...entry, content: "whole" }, "copyDiffers") });
    else if (previous === undefined) this.entries.delete(id);
    else this.#put(previous);
  }

  /** True if `entry` reverts a line of one of the `older` entries, although that older entry is still "whole". */
  #revertsIntactEntry(entry: Entry, older: CarrierDiff["before"]): boolean {
    const delta = new Map(listTracedLines(entry).map((it) => [it.key, it.delta]));
    const whole = [...this.entries].filter(([id, it]) => older.has(id) && it.content === "whole");
    // If another carried landing has undone `entry`, its lines are expected to be missing from the carrier's diff.
    const isEffective =
      entry.content === "whole" || entry.changedBy === (entry.carrier?.isCopy ? undefined : entry.carrier?.name);
    return isEffective && whole.some(([, it]) => listTracedLines(it).some((line) => line.delta * (delta.get(line.key) ?? 0) < 0));
  }

  /**
   * A landing that returns keeps its previous state until it is evaluated again. A new landing that restores the lines of a
   * failed change gets `hasFailed` too.
   */
  #addEntry(landing: Landing, { carrier, restoresFailure }: { carrier: string | undefined; restoresFailure: boolean }): void {
    const entry = this.#createEntry(landing, { isCarried: carrier !== undefined });
    const movedOut = findFoldersMovedOut(landing.files, this.#context.locate);
    const fresh: Entry = {
      ...entry,
      carrier: carrier === undefined ? undefined : { name: carrier, isCopy: landing.pullRequest?.isCopy === true },
      pendingMatch: this.#createPendingMatch(landing.files),
      ...(movedOut && { details: { movedOut } }),
      ...(restoresFailure && { state: { ...entry.state, hasFailed: true } }),
    };
    const existing = this.entries.get(getEntryId(fresh));
    this.entries.delete(getEntryId(fresh));
    // Data from an earlier release has only the number of a pull request.
    if (existing === undefined || existing.commit === "") return this.#put(fresh);
    const { impact, firstSuccess, state, version, isFilteredOut, details } = existing;
    // A reverted landing that returns with its revert is not evaluated again, so nothing else would restore its details.
    this.#put({ ...fresh, impact, firstSuccess, state, version, isFilteredOut, ...(state.status === "reverted" && { details }) });
  }

  #isPresent(landing: Landing): boolean {
    const existing = this.entries.get(getEntryId(getIdentity(landing)));
    return (
      existing !== undefined &&
      existing.lastPresentIn === undefined &&
      existing.content !== "undone" &&
      existing.state.status !== "unconfirmed"
    );
  }

  /** Applies the landing's diff to the trace of every entry. Returns the entries that are "whole" again. */
  #applyDiff(landing: Landing, change: Omit<LaterChange, "mayAffectGitRepo" | "ownTrace">): readonly Entry[] {
    const ownTrace = traceLanding(landing, this.#context.locate);
    const later = { ...change, ownTrace, mayAffectGitRepo: mayAffectGitRepo(ownTrace.location) };
    const restored: Entry[] = [];
    for (const entry of this.entries.values()) {
      const trace = updateTrace(entry, later);
      if (trace === entry) continue;
      const isRestored = trace.content === "whole" && entry.content !== "whole";
      if (isRestored) restored.push(entry);
      // An entry that was undone before it changed any bundle is matched to bundles again, by the files that are restored.
      const hasBeenDeployed = entry.firstSuccess !== undefined && entry.impact !== "none";
      const isUnmatched = isRestored && !hasBeenDeployed && entry.pendingMatch === undefined && !entry.bundles?.length;
      const files = landing.files?.filter((it) => isUnmatched && isFileTraced(entry, it.path)) ?? null;
      const rematch = isUnmatched && { pendingMatch: this.#createPendingMatch(files), bundles: undefined, places: undefined };
      // A change is still present if the new commits bring the same lines, as after a force-push.
      const isPresentAgain = change.direction === 1 && trace.content === "whole" && entry.state.status !== "rolledBack";
      this.#put({
        ...entry,
        changedBy: undefined,
        loss: undefined,
        ...trace,
        ...rematch,
        ...(isPresentAgain && { lastPresentIn: undefined }),
      });
    }
    this.#revertCarried(change.name);
    return restored;
  }

  /** Reverting a promotion, a stack or a backport also reverts the landings that it had carried. */
  #revertCarried(by: string): void {
    const reverted = new Set<string | undefined>();
    for (const entry of [...this.entries.values()].filter((it) => it.content === "undone" && it.changedBy === by).reverse()) {
      if (entry.loss !== "inverse" && !reverted.has(entry.carrier?.name)) continue;
      reverted.add(formatEntryName(entry, this.#context.numberPrefix));
      this.#put({ ...entry, loss: "inverse" });
    }
  }

  #createEntry(landing: Landing, origin = { isCarried: true }): Entry {
    return {
      ...getIdentity(landing),
      ...traceLanding(landing, this.#context.locate, origin),
      pullRequest: landing.pullRequest ?? undefined,
      introducedBy: this.#to.commit,
      state: { ...this.#to, status: "open" },
      version: this.#from.version + 1,
      details: {},
    };
  }

  #createPendingMatch(files: Landing["files"]): PendingMatch {
    return { folders: listRelevantFolders(files, this.#context.locate), files: listOwnFiles(files, this.#context.locate) };
  }

  #locateLanding({ files }: Landing): FileLocation {
    return pickNearestLocation(files?.map(this.#context.locate) ?? []);
  }

  #put(entry: Entry): void {
    this.entries.set(getEntryId(entry), entry);
  }
}

/** The trace and the location of a landing. If the landing has files in the GitRepo's folders, only those files are traced. */
export function traceLanding(
  landing: Landing,
  locate: FileLocator,
  origin = { isCarried: true },
): Trace & Pick<Entry, "location"> {
  const location = pickNearestLocation(landing.files?.map(locate) ?? []);
  const files = landing.files?.filter((it) => location !== "inside" || locate(it) === "inside");
  return { ...createTrace(files === undefined ? null : buildHashedDiff(files), origin), location };
}

/**
 * Drops the files of other apps, if the landing has files in the GitRepo's folders. They are irrelevant then, and one push can
 * have a file for each of hundreds of GitRepos.
 */
function dropUnrelatedFiles(landing: Landing, locate: FileLocator): Landing {
  const files = landing.files?.filter((it) => mayAffectGitRepo(locate(it))) ?? [];
  return files.some((it) => locate(it) === "inside") ? { ...landing, files } : landing;
}

function getIdentity({ pullRequest, commit }: Landing): Pick<Entry, "number" | "commit"> {
  return { number: pullRequest?.number ?? 0, commit };
}

/** Diffs are cached because every stream of a repository reads the same landings. */
const diffCache = new WeakMap<Landing, HashedDiff>();

function getLandingDiff(landing: Landing): HashedDiff | null {
  if (landing.files === null) return null;
  const diff = diffCache.get(landing) ?? buildHashedDiff(landing.files);
  diffCache.set(landing, diff);
  return diff;
}
