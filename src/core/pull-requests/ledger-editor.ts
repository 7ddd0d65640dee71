import type { Landing } from "../git/landing.ts";
import type { TargetSnapshot } from "./entry-state.ts";
import type { Entry } from "./entry.ts";
import type { FileLocator } from "./folders.ts";
import { traceLanding } from "./landing-trace.ts";
import { type Ledger, getEntryId } from "./ledger.ts";

export interface LedgerMoveContext {
  readonly locate: FileLocator;
  /** The character that the host puts before a pull request's number. */
  readonly numberPrefix: string;
}

/** A mutable copy of a ledger's entries, which the steps of one `advanceLedger` call share. */
export interface LedgerEditor extends LedgerMoveContext {
  /** By `getEntryId`, oldest first. */
  readonly entries: Map<string, Entry>;
  /** The ledger before the move. */
  readonly from: Ledger;
  readonly to: TargetSnapshot;
}

export function createLedgerEditor(from: Ledger, to: TargetSnapshot, context: LedgerMoveContext): LedgerEditor {
  return { ...context, from, to, entries: new Map(from.entries.map((it) => [getEntryId(it), it])) };
}

/** Replaces the entry of the same landing, which keeps its position. Any other entry is appended. */
export function putEntry({ entries }: LedgerEditor, entry: Entry): void {
  entries.set(getEntryId(entry), entry);
}

export function findLandingEntry({ entries }: Pick<LedgerEditor, "entries">, landing: Landing): Entry | undefined {
  return entries.get(getEntryId(getLandingIdentity(landing)));
}

export function getLandingIdentity({ pullRequest, commit }: Landing): Pick<Entry, "number" | "commit"> {
  return { number: pullRequest?.number ?? 0, commit };
}

/** `origin.isCarried`: the landing's line numbers do not refer to Fleet's commit. */
export function createOpenEntry({ from, to, locate }: LedgerEditor, landing: Landing, origin: { isCarried: boolean }): Entry {
  return {
    ...getLandingIdentity(landing),
    ...traceLanding(landing, locate, origin),
    pullRequest: landing.pullRequest ?? undefined,
    introducedBy: to.commit,
    state: { ...to, status: "open" },
    version: from.version + 1,
    details: {},
  };
}
