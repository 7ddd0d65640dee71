import { type Ledger, emptyLedger } from "../../pull-requests/ledger.ts";
import { type Journal, emptyJournal, clearRunningCommit } from "./journal.ts";
import type { Gate } from "../../gate/gate.ts";
import { type Change, changeStream } from "./change.ts";

/** What a stream has seen Fleet do with the commits of one repository, whether or not it was reported. */
export interface ObservedState {
  /**
   * The first commit seen in progress, or "". Once it is set, outcomes are reported even if nothing was reported before
   * (docs/reference/guarantees-in-detail.md#discovery).
   */
  readonly origin: string;
  readonly journal: Journal;
  /** What became of each pull request. */
  readonly ledger: Ledger;
  /** The rollout's memory, serialized by core/verdict and opaque here. */
  readonly rolloutMemory: string;
  /** Absent unless the destination is a gate. */
  readonly gate?: Gate | undefined;
}

const change: Change<ObservedState> = changeStream;

/** Sets `origin`, so that outcomes are reported although the stream has reported nothing yet. */
export function setStreamOrigin(stream: ObservedState, commit: string): void {
  change(stream, { origin: commit });
}

export function recordJournal(stream: ObservedState, journal: Journal): void {
  change(stream, { journal });
}

export function recordLedger(stream: ObservedState, ledger: Ledger): void {
  change(stream, { ledger });
}

export function recordRolloutMemory(stream: ObservedState, rolloutMemory: string): void {
  change(stream, { rolloutMemory });
}

export function recordGate(stream: ObservedState, gate: ObservedState["gate"]): void {
  change(stream, { gate });
}

/**
 * Drops the state of the previous repository. `commit` is the first commit seen in the new repository, and its outcome will be
 * reported.
 */
export function observeRepository(stream: ObservedState, commit: string): void {
  change(stream, { origin: commit, journal: emptyJournal, ledger: emptyLedger, rolloutMemory: "" });
}

/** The GitRepo was created again, so no commit counts as running. */
export function observeRecreation(stream: ObservedState): void {
  change(stream, { journal: clearRunningCommit(stream.journal), rolloutMemory: "" });
}

export function adoptObserved(stream: ObservedState, { origin, journal, ledger }: ObservedState): void {
  change(stream, { origin, journal, ledger });
}
