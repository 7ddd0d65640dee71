import {
  type Departure,
  type Entry,
  type EntryState,
  type Ledger,
  type Moment,
  hasLeft,
  isGreen,
  isOpen,
  mayHaveChanged,
  nameOf,
  withEntries,
} from "./ledger.ts";

/** A change that becomes unhealthy within this time after its success turns red. A later failure is blamed on the cluster. */
export const unhealthyAfterSuccessMs = 3_600_000;

export interface Success extends Moment {
  /** How Fleet left a commit for this one; undefined if this is no news, because Fleet has gone on since. */
  readonly departureFrom: (commit: string) => Departure | undefined;
}

export interface Trouble extends Moment {
  /** Set if the trouble is not the doing of Fleet's commit: when it began. */
  readonly standingSinceMs: number | undefined;
  /** The commit that had last changed what fails, if Fleet's objects show it. */
  readonly causeCommit: string | undefined;
  /** True if the commit's own change is in what fails, and so may be broken too. */
  readonly hasOpenChange: boolean;
  /** True if every cluster runs the commit before, which may count as deployed in a moment. */
  readonly isOfCommitAlone: boolean;
  readonly failedNames: readonly string[];
}

type Said = Omit<EntryState, keyof Moment>;

/** While a rollout is on its way, only its lines can change a word: they undo a change, or bring it back. */
export function whileUnderWay(ledger: Ledger, moment: Moment): Ledger {
  return withEntries(ledger, (entry) => {
    const { word, hasFailed } = entry.state;
    if (hasLeft(entry)) return entry;
    const version = ledger.version + 1;
    if (isReverted(entry))
      return word === "reverted" ? entry : said(entry, { ...moment, ...revertedBy(entry), isUnderWay: true }, version);
    // A later change that repeats only some lines of a reverted one is a change of its own.
    const isWholeAgain = entry.content === "whole" && (word === "changed" || word === "unconfirmed" || word === "reverted");
    if (word !== "rolledBack" && !isWholeAgain) return entry;
    const impact = entry.impact === "own" ? entry.impact : undefined;
    return said({ ...entry, impact, cameWith: moment.commit }, { ...moment, word: "open", hasFailed }, version);
  });
}

/** Every cluster runs the ledger's commit. */
export function afterSuccess(before: Ledger, { departureFrom, ...moment }: Success, sign: string): Ledger {
  const ledger = whileUnderWay(before, moment);
  const version = ledger.version + 1;
  const arriving = ledger.entries.filter((it) => isOpen(it.state) && it.impact === "own" && !hasLeft(it));
  const wordFor = (entry: Entry): Said | undefined => {
    const { state, leftWith } = entry;
    const { word, hasFailed } = state;
    if (leftWith !== undefined) {
      const departure = word === "rolledBack" ? undefined : departureFrom(leftWith);
      return departure && { word: "rolledBack", hasFailed, departure };
    }
    if (word === "reverted") return state.isUnderWay && revertedBy(entry);
    if (entry.impact !== "own") return word === "unchanged" ? undefined : { word: "unchanged" };
    if (isOpen(state)) return onceRunning(entry, { arriving, sign });
    return isGreen(state) && hasClusterReturned(state, moment) ? state : undefined;
  };
  const judged = withEntries(ledger, (entry) => {
    const next = wordFor(entry);
    if (next === undefined) return entry;
    const ran = isGreen(next) ? (entry.ran ?? { version, ms: moment.ms }) : undefined;
    return said({ ...entry, ran }, { ...next, offline: undefined, ...moment }, version);
  });
  return judged.runs === moment.commit ? judged : { ...judged, runs: moment.commit };
}

/** The rollout of the ledger's commit fails. */
export function afterFailure(before: Ledger, trouble: Trouble, sign: string): Ledger {
  const { standingSinceMs, causeCommit: _cause, hasOpenChange, isOfCommitAlone, failedNames: _names, ...moment } = trouble;
  const ledger = whileUnderWay(before, moment);
  const present = ledger.entries.filter((it) => !hasLeft(it) && (!isOfCommitAlone || it.cameWith === moment.commit));
  const suspects = present.filter(suspicion(ledger, trouble));
  // A file outside all apps may be shared. Beside a change in the GitRepo's own folders, it is the less likely cause.
  const inside = suspects.filter((it) => it.place === "inside");
  const culprits = inside.length > 0 ? inside : suspects;
  const wordFor = (entry: Entry): Said | undefined => {
    const { word, hasFailed } = entry.state;
    if (word === "failed" || !present.includes(entry)) return undefined;
    if (culprits.includes(entry)) return { word: "failed", hasFailed: true, sharedWith: namesBeside(entry, culprits, sign) };
    if (word !== "open") return undefined;
    if (standingSinceMs !== undefined) return { word: "heldUp", hasFailed: hasOpenChange || hasFailed };
    return suspects.includes(entry) ? { word: "heldUp", hasFailed, by: namesBeside(entry, culprits, sign) } : undefined;
  };
  const version = ledger.version + 1;
  return withEntries(ledger, (entry) => {
    const next = wordFor(entry);
    return next === undefined ? entry : said(entry, { ...moment, ...next }, version);
  });
}

/** A rollout failed while the git host could not be asked, and Fleet has gone on. Nobody is told, but green needs evidence now. */
export function afterUnseenFailure(ledger: Ledger): Ledger {
  return withEntries(ledger, (it) => {
    const isSuspect = it.state.word === "open" && it.impact === "own" && it.state.hasFailed !== true;
    return isSuspect ? { ...it, state: { ...it.state, hasFailed: true } } : it;
  });
}

/** The states that entries got with this commit are no news: the receiver has them, or else did not ask for them. */
export function withoutNews(ledger: Ledger, { commit, isLeftOut }: Pick<Entry, "commit" | "isLeftOut">): Ledger {
  return withEntries(ledger, (it) => {
    if (it.state.commit !== commit || it.state.word === "open" || it.version === 0) return it;
    return { ...it, version: 0, ran: it.ran && { ...it.ran, version: 0 }, isLeftOut };
  });
}

/** Returns a test for the entries that may have caused the trouble. */
function suspicion({ entries, lastChange }: Ledger, trouble: Trouble): (entry: Entry) => boolean {
  const { commit, standingSinceMs, causeCommit, failedNames } = trouble;
  const isStanding = standingSinceMs !== undefined;
  const cause = causeCommit ?? (isStanding ? "" : lastChange);
  // Changes that first ran together cannot be told apart by what happens afterwards.
  const ranMs = entries.findLast((it) => it.cameWith === cause && it.impact === "own")?.ran?.ms ?? -Infinity;
  const isSoon = (standingSinceMs ?? trouble.ms) - ranMs <= unhealthyAfterSuccessMs;
  return (entry) => {
    if (!mayHaveChanged(entry)) return false;
    const { state, cameWith, ran } = entry;
    const hasRun = isGreen(state) || (state.word === "failed" && ran !== undefined);
    if (hasRun) return (isSoon && ran?.ms === ranMs) || failedNames.some((it) => state.offline?.names.includes(it));
    if (!isOpen(state)) return false;
    if (isStanding) return cameWith === cause;
    return state.word !== "heldUp" || cameWith === commit;
  };
}

const runningWords = { whole: "deployed", partial: "changed", unknown: "unconfirmed", undone: "reverted" } as const;

/** `arriving` are the entries whose change runs for the first time, or again after a failure. */
function onceRunning(entry: Entry, { arriving, sign }: { arriving: readonly Entry[]; sign: string }): Said {
  const { content, changedBy, place, state } = entry;
  const word = runningWords[content];
  if (word !== "deployed") return { word, hasFailed: state.hasFailed, by: changedBy === undefined ? undefined : [changedBy] };
  const later = state.hasFailed === true ? arriving.slice(arriving.indexOf(entry) + 1) : [];
  const fixes = later.filter((it) => it.state.word === "open");
  const fix = fixes.findLast((it) => it.place === "inside") ?? fixes.at(-1);
  const together = place === "inside" ? [] : arriving.filter((it) => it.cameWith === entry.cameWith);
  return { word, sharedWith: namesBeside(entry, together, sign), by: namesBeside(entry, fix === undefined ? [] : [fix], sign) };
}

function revertedBy({ changedBy, state }: Entry): Said {
  return { word: "reverted", hasFailed: state.hasFailed, by: changedBy === undefined ? undefined : [changedBy] };
}

/** The files of another app say nothing here. */
function isReverted({ content, impact, place }: Entry): boolean {
  return content === "undone" && (impact === "own" || place === "inside");
}

/** A name that sorts behind the end of a cut list is not known to be back. */
function hasClusterReturned(then: Moment, { commit, total, offline: now = { count: 0, names: [] } }: Moment): boolean {
  // If a target fills again without a commit, then no commit had emptied it.
  if (then.total === 0) return total > 0 && commit === then.commit;
  const mayBeAway = (name: string) =>
    now.names.includes(name) || (now.count > now.names.length && name > (now.names.at(-1) ?? ""));
  return then.offline?.names.some((it) => !mayBeAway(it)) === true;
}

/** A cherry-picked original is no further change: it is the change of its copy. undefined if no name is left. */
function namesBeside(entry: Entry, others: readonly Entry[], sign: string): readonly string[] | undefined {
  const names = others.filter((it) => it !== entry && it.copiedAs === undefined).map((it) => nameOf(it, sign));
  const beside = names.filter((it) => it !== entry.copiedAs);
  return beside.length === 0 ? undefined : beside;
}

function said(entry: Entry, state: EntryState, version: number): Entry {
  return { ...entry, state, version, isLeftOut: undefined };
}
