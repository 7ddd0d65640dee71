import type { ReceiverPosition } from "./receiver-position.ts";
import { type Change, changeStream } from "./change.ts";
import { isSameValue } from "../../fleet/same-record.ts";

/** What a stream's Delivery is known to contain. An intent is added only by `confirmStreamWrite`. */
export interface SaveState {
  /** The last successful save, which must cover a message before it is sent. Numbers above `sequence` are in memory only. */
  readonly stored: {
    readonly possible: readonly ReceiverPosition[];
    /** The commits whose marks would be written again after a crash (`listRewritableCommits` of the stored journal). */
    readonly openCommits: readonly string[];
    /** The pull requests whose next state would be reported after a crash (`listUnreportedPullRequests` of the stored ledger). */
    readonly unreported: readonly number[];
    readonly markName: string;
    readonly messageId: string;
    readonly sequence: number;
  };
  /** Grows with every save. */
  readonly revision: number;
}

const change: Change<SaveState> = changeStream;

/** While the result of a write is unknown, only intents in both the old and the new content count as stored. */
export function beginStreamWrite(stream: SaveState, after: SaveState["stored"]): void {
  const before = stream.stored;
  const isKept = (it: ReceiverPosition) =>
    after.markName === before.markName && after.possible.some((other) => isSameValue(it, other));
  const messageId = after.messageId === before.messageId ? before.messageId : "";
  const openCommits = before.openCommits.filter((it) => after.openCommits.includes(it));
  const unreported = before.unreported.filter((it) => after.unreported.includes(it));
  change(stream, { stored: { ...before, possible: before.possible.filter(isKept), openCommits, unreported, messageId } });
}

export function confirmStreamWrite(stream: SaveState, stored: SaveState["stored"]): void {
  change(stream, { stored });
}

export function clearStoredIntents(stream: SaveState): void {
  change(stream, { stored: { ...stream.stored, possible: [] } });
}

/** Another process has stored the messages up to this number. */
export function setStoredSequence(stream: SaveState, sequence: number): void {
  change(stream, { stored: { ...stream.stored, sequence } });
}

export function raiseRevision(stream: SaveState, revision: number): void {
  change(stream, { revision: Math.max(stream.revision, revision) });
}
