import type { ReceiverPosition } from "./receiver-position.ts";
import { type Change, changeStream } from "./change.ts";
import { isSameValue } from "../../fleet/same-record.ts";

/** What a stream's Delivery is known to contain. An intent is added only by `confirmWrite`. */
export interface Saves {
  /** The last successful save, which must cover a message before it is sent. Numbers above `sequence` are in memory only. */
  readonly stored: {
    readonly possible: readonly ReceiverPosition[];
    /** The commits whose marks would be written again after a crash (`openCommits` of the stored journal). */
    readonly openCommits: readonly string[];
    /** The pull requests whose next state would be reported after a crash (`untoldPullRequests` of the stored ledger). */
    readonly untold: readonly number[];
    readonly markName: string;
    readonly messageId: string;
    readonly sequence: number;
  };
  /** Grows with every save. */
  readonly revision: number;
}

const change: Change<Saves> = changeStream;

/** While the result of a write is unknown, only intents in both the old and the new content count as stored. */
export function beginWrite(stream: Saves, after: Saves["stored"]): void {
  const before = stream.stored;
  const isKept = (it: ReceiverPosition) =>
    after.markName === before.markName && after.possible.some((other) => isSameValue(it, other));
  const messageId = after.messageId === before.messageId ? before.messageId : "";
  const openCommits = before.openCommits.filter((it) => after.openCommits.includes(it));
  const untold = before.untold.filter((it) => after.untold.includes(it));
  change(stream, { stored: { ...before, possible: before.possible.filter(isKept), openCommits, untold, messageId } });
}

export function confirmWrite(stream: Saves, stored: Saves["stored"]): void {
  change(stream, { stored });
}

export function forgetStoredIntents(stream: Saves): void {
  change(stream, { stored: { ...stream.stored, possible: [] } });
}

/** Another process has stored the messages up to this number. */
export function noteStoredSequence(stream: Saves, sequence: number): void {
  change(stream, { stored: { ...stream.stored, sequence } });
}

export function raiseRevision(stream: Saves, revision: number): void {
  change(stream, { revision: Math.max(stream.revision, revision) });
}
