import { type Landing, type LandingsBetween, withCarried } from "../git/landing.ts";
import { type FilePlace, type Placing, filesOf, foldersOf, mayConcern, movedOutOf, nearest } from "./folders.ts";
import type { Entry, Matching } from "./entry.ts";
import type { Moment } from "./entry-state.ts";
import { type Ledger, idOf, isOpen, nameOf } from "./ledger.ts";
import {
  type Diff,
  type LaterChange,
  type Trace,
  diffOf,
  diffWithout,
  hasFile,
  linesOf,
  markUnknown,
  traceAfter,
  traceOf,
  withoutHashes,
} from "./trace.ts";

export interface Move extends LandingsBetween {
  readonly to: Moment;
}

export interface MoveContext {
  readonly place: Placing;
  /** The host's character before a pull request's number. */
  readonly numberPrefix: string;
}

/** Brings the ledger to another commit. New landings get an open entry, and the other entries keep their states. */
export function moved(ledger: Ledger, move: Move, context: MoveContext): Ledger {
  const { to, gained, isExact } = move;
  const moving = new Moving(ledger, to, context);
  moving.leave(move, `the rollback to ${to.commit.slice(0, 7)}`);
  if (!isExact) moving.doubtAll();
  for (const landing of gained) moving.arrive(landing);
  if (gained.length === 0) moving.endDoubtOf(to.commit);
  return { ...ledger, commit: to.commit, version: ledger.version + 1, entries: [...moving.entries.values()] };
}

/** The fields of a landing that ran before the ledger began. Its success was never reported, and is not reported now. */
const ranBefore = { impact: "own", cameWith: "", ran: { version: 0, ms: 0 }, version: 0, isLeftOut: true } as const;

/** A landing that carries other landings, such as a promotion. `rest` is its diff minus their diffs. */
interface Carrying {
  readonly diff: Diff;
  readonly rest: Diff;
  readonly before: ReadonlyMap<string, Entry>;
}

/** The entries during one move. */
class Moving {
  /** By `idOf`, oldest first. */
  readonly entries: Map<string, Entry>;
  readonly #from: Ledger;
  readonly #to: Moment;
  readonly #context: MoveContext;

  constructor(from: Ledger, to: Moment, context: MoveContext) {
    this.entries = new Map(from.entries.map((it) => [idOf(it), it]));
    this.#from = from;
    this.#to = to;
    this.#context = context;
  }

  leave({ lost, between }: LandingsBetween, name: string): void {
    const all = withCarried(lost).filter((it) => it.isOfCarrier !== true);
    const isExplained = all.some((it) => this.#placeOf(it) === "inside");
    for (const landing of all) {
      const known = this.entries.get(idOf(identityOf(landing)));
      // For a landing that is older than the ledger, only its files can show whether it changed this target.
      const wasHere = this.#placeOf(landing) === (isExplained ? "inside" : "unclear");
      if (known !== undefined) this.#put({ ...known, leftWith: this.#from.commit });
      else if (wasHere)
        this.#put({
          ...this.#entryOf(landing),
          ...ranBefore,
          state: { ...this.#to, word: "deployed" },
          leftWith: this.#from.commit,
        });
    }
    this.#applyLines({ lost, between, gained: [] }, name);
    // A landing that removed a line looks "whole" again if the landing that added the line has left too. So every entry that has
    // left is set to "undone". Only an arriving landing can restore it.
    for (const it of this.entries.values()) if (it.leftWith === this.#from.commit) this.#put({ ...it, content: "undone" });
  }

  #applyLines({ lost, between, gained }: Omit<LandingsBetween, "isExact">, name: string): void {
    for (const landing of lost.toReversed())
      this.#apply(landing, { diff: wholeDiff(landing), direction: -1, name, isNext: false });
    if (between !== undefined) this.#applyLines(between, name);
    for (const landing of gained) this.#apply(landing, { diff: wholeDiff(landing), direction: 1, name, isNext: false });
  }

  doubtAll(): void {
    for (const entry of this.entries.values()) this.#put({ ...entry, ...markUnknown(entry, "diffUnavailable") });
  }

  /** Makes the landing of `commit` whole. Its own commit has all its lines, even if the diffs on the way back left a doubt. */
  endDoubtOf(commit: string): void {
    for (const it of this.entries.values())
      if (it.commit === commit && it.content === "unknown" && isOpen(it.state) && it.carrier === undefined)
        this.#put({ ...it, ...withoutHashes({ ...it, content: "whole" }) });
  }

  /** `carrier` is the name of the landing that brought this one from another branch. */
  arrive(landing: Landing, carrier?: string): void {
    const isOfCarrier = landing.isOfCarrier === true && carrier !== undefined;
    const name = isOfCarrier ? carrier : nameOf(identityOf(landing), this.#context.numberPrefix);
    const diff = wholeDiff(landing);
    const carried = landing.carries.filter((it) => !this.#isHere(it));
    const before = new Map(carried.length === 0 ? [] : this.entries);
    for (const it of carried) this.arrive(it, name);
    const parts = carried.flatMap((it) => wholeDiff(it) ?? []);
    const rest = diff && diffWithout(diff, parts);
    const near = withNearFiles(landing, this.#context.place);
    const restored = this.#apply(near, { diff: rest, direction: 1, name, isNext: carrier === undefined });
    if (diff !== null && rest !== null) for (const it of withCarried(carried)) this.#checkCarried(it, { diff, rest, before });
    if (!isOfCarrier)
      this.#enter(near, {
        carrier,
        restoresFailure: restored.some(({ state }) => state.hasFailed === true && state.word !== "rolledBack"),
      });
  }

  /** A carried change was made on another branch. So it counts only as far as its lines are in the carrier's diff. */
  #checkCarried(carried: Landing, { diff, rest, before }: Carrying): void {
    const id = idOf(identityOf(carried));
    const [entry, former] = [this.entries.get(id), before.get(id)];
    if (entry === undefined || entry.state.word === "deployed") return;
    const lines = linesOf(entry);
    const isExplained = lines.every(({ key }) => !rest.lines.has(key));
    // A carried push has its carrier's name, so only the lines show that it has undone the entry, and the carrier has not.
    if (isExplained && entry.content === "undone") return;
    const isMissing = entry.content === "whole" && lines.some(({ key, made }) => made > 0 && !diff.lines.has(key));
    // After a squashed promotion, the next merge leaves out the revert of a promoted change. Such a revert is not deployed.
    const isLeftBehind = lines.every(({ key }) => !diff.lines.has(key)) && this.#opposesWhole(entry, before);
    if (!isMissing && !isLeftBehind && isExplained) return;
    if (isLeftBehind || lines.some(({ key }) => diff.lines.has(key)))
      this.#put({ ...entry, ...markUnknown({ ...entry, content: "whole" }, "copyDiffers") });
    else if (former === undefined) this.entries.delete(id);
    else this.#put(former);
  }

  /** True if `entry` takes back a line of one of the `older` entries, although that older entry is still whole. */
  #opposesWhole(entry: Entry, older: Carrying["before"]): boolean {
    const made = new Map(linesOf(entry).map((it) => [it.key, it.made]));
    const whole = [...this.entries].filter(([id, it]) => older.has(id) && it.content === "whole");
    // If another carried landing has undone `entry`, its lines are rightly missing from the carrier's diff.
    const isStanding = entry.content === "whole" || entry.changedBy === (entry.carrier?.isCopy ? undefined : entry.carrier?.name);
    return isStanding && whole.some(([, it]) => linesOf(it).some((line) => line.made * (made.get(line.key) ?? 0) < 0));
  }

  /**
   * Adds the landing's entry. A landing that returns keeps its former state until it is judged again. A new landing that restores
   * the lines of a failed change gets `hasFailed` too.
   */
  #enter(landing: Landing, { carrier, restoresFailure }: { carrier: string | undefined; restoresFailure: boolean }): void {
    const entry = this.#entryOf(landing, { isCarried: carrier !== undefined });
    const movedOut = movedOutOf(landing.files, this.#context.place);
    const fresh: Entry = {
      ...entry,
      carrier: carrier === undefined ? undefined : { name: carrier, isCopy: landing.pullRequest?.isCopy === true },
      matching: this.#matchingOf(landing.files),
      ...(movedOut && { details: { movedOut } }),
      ...(restoresFailure && { state: { ...entry.state, hasFailed: true } }),
    };
    const known = this.entries.get(idOf(fresh));
    this.entries.delete(idOf(fresh));
    // An earlier release has stored only the number of a pull request.
    if (known === undefined || known.commit === "") return this.#put(fresh);
    const { impact, ran, state, version, isLeftOut, details } = known;
    // A reverted landing that returns with its revert is not judged again, so nothing would restore its details.
    this.#put({ ...fresh, impact, ran, state, version, isLeftOut, ...(state.word === "reverted" && { details }) });
  }

  #isHere(landing: Landing): boolean {
    const known = this.entries.get(idOf(identityOf(landing)));
    return (
      known !== undefined && known.leftWith === undefined && known.content !== "undone" && known.state.word !== "unconfirmed"
    );
  }

  /** Counts the landing's diff into the trace of every entry. Returns the entries that are whole again. */
  #apply(landing: Landing, change: Omit<LaterChange, "mayConcern" | "own">): readonly Entry[] {
    const own = placedTraceOf(landing, this.#context.place);
    const later = { ...change, own, mayConcern: mayConcern(own.place) };
    const restored: Entry[] = [];
    for (const entry of this.entries.values()) {
      const trace = traceAfter(entry, later);
      if (trace === entry) continue;
      const isRestored = trace.content === "whole" && entry.content !== "whole";
      if (isRestored) restored.push(entry);
      // An entry that was undone before it changed any bundle is matched to bundles again, by the files that are restored.
      const hasBeenDeployed = entry.ran !== undefined && entry.impact !== "none";
      const isUnmatched = isRestored && !hasBeenDeployed && entry.matching === undefined && !entry.bundles?.length;
      const files = landing.files?.filter((it) => isUnmatched && hasFile(entry, it.path)) ?? null;
      const rematch = isUnmatched && { matching: this.#matchingOf(files), bundles: undefined, places: undefined };
      // A change has not left if the new commits bring the same lines, as after a force-push.
      const isBack = change.direction === 1 && trace.content === "whole" && entry.state.word !== "rolledBack";
      this.#put({
        ...entry,
        changedBy: undefined,
        loss: undefined,
        ...trace,
        ...rematch,
        ...(isBack && { leftWith: undefined }),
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
      reverted.add(nameOf(entry, this.#context.numberPrefix));
      this.#put({ ...entry, loss: "inverse" });
    }
  }

  #entryOf(landing: Landing, origin = { isCarried: true }): Entry {
    return {
      ...identityOf(landing),
      ...placedTraceOf(landing, this.#context.place, origin),
      pullRequest: landing.pullRequest ?? undefined,
      cameWith: this.#to.commit,
      state: { ...this.#to, word: "open" },
      version: this.#from.version + 1,
      details: {},
    };
  }

  #matchingOf(files: Landing["files"]): Matching {
    return { folders: foldersOf(files, this.#context.place), files: filesOf(files, this.#context.place) };
  }

  #placeOf({ files }: Landing): FilePlace {
    return nearest(files?.map(this.#context.place) ?? []);
  }

  #put(entry: Entry): void {
    this.entries.set(idOf(entry), entry);
  }
}

/** The trace and the place of a landing. If the landing has files in the GitRepo's folders, only those files are traced. */
export function placedTraceOf(landing: Landing, placeOf: Placing, origin = { isCarried: true }): Trace & Pick<Entry, "place"> {
  const place = nearest(landing.files?.map(placeOf) ?? []);
  const files = landing.files?.filter((it) => place !== "inside" || placeOf(it) === "inside");
  return { ...traceOf(files === undefined ? null : diffOf(files), origin), place };
}

/**
 * Leaves out the files of other apps, if the landing has files in the GitRepo's folders. They decide nothing then, and one push
 * can have a file for each of hundreds of GitRepos.
 */
function withNearFiles(landing: Landing, placeOf: Placing): Landing {
  const files = landing.files?.filter((it) => mayConcern(placeOf(it))) ?? [];
  return files.some((it) => placeOf(it) === "inside") ? { ...landing, files } : landing;
}

function identityOf({ pullRequest, commit }: Landing): Pick<Entry, "number" | "commit"> {
  return { number: pullRequest?.number ?? 0, commit };
}

/** Diffs are cached because every stream of a repository reads the same landings. */
const diffs = new WeakMap<Landing, Diff>();

function wholeDiff(landing: Landing): Diff | null {
  if (landing.files === null) return null;
  const diff = diffs.get(landing) ?? diffOf(landing.files);
  diffs.set(landing, diff);
  return diff;
}
