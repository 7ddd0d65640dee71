import { traitsOf } from "../destination/traits.ts";
import { isRemoval } from "../message/is-removal.ts";
import type { Message } from "../message/message.ts";
import { changeAccount } from "./commits/cleanup-streams.ts";
import { orphan } from "./commits/orphan.ts";
import { shownAs } from "./commits/own-statuses.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { meansDeployed } from "../delivery/stream/event-meaning.ts";
import type { SeenCommit } from "../delivery/stream/journal.ts";
import { isCleanup } from "../delivery/stream/cleanup-identity.ts";
import { recordJournal } from "../delivery/stream/observed.ts";
import { noteTextOutdated } from "../delivery/stream/queue.ts";
import { positionOf } from "../delivery/stream/receiver-position.ts";
import { acknowledgeRow } from "../delivery/stream/rows.ts";
import { withShownStates } from "../delivery/stream/shown-states.ts";
import type { DeliveryState } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { rowOf } from "./comments/rollout-row.ts";

/** Updates what the reports know of a receiver, from the notes that `learn` has returned for a send. */
export function afterSend(state: DeliveryState, effects: readonly DeliveryEffect[], now: number): void {
  for (const note of effects.flatMap((it) => (it.kind === "note" ? it.note : []))) {
    if (note.kind !== "delivered" && note.kind !== "parked") continue;
    const stream = state.streams.get(note.stream);
    if (stream === undefined) continue;
    if (note.kind === "delivered") afterDelivery(state, stream, note.message);
    else afterParking(state, stream, now);
  }
}

function afterParking(state: DeliveryState, stream: StreamState, now: number): void {
  if (isCleanup(stream.identity)) changeAccount(state, stream, now);
  // The refusal may show that there is nothing to close.
  if (stream.orphanedFor === "unreported") orphan(state, { stream, reason: "unreported" }, now);
}

function afterDelivery(state: DeliveryState, stream: StreamState, message: Message): void {
  recordJournal(stream, withShownStates(stream.journal, shownAfter(message)));
  if (traitsOf(stream.destinationType).keepsRow)
    acknowledgeRow(stream, rowOf(message), { isDeployed: meansDeployed(positionOf(message).event) });
  if (needsNewVerdict(stream, message)) state.toJudge.add(stream.gitRepoUid);
  if (stream.isTextOutdated && stream.queue.length === 0) noteTextOutdated(stream, false);
}

function needsNewVerdict({ queue, ledger, isTextOutdated }: StreamState, delivered: Message): boolean {
  // A stream ends after its GitRepo has left the target.
  if (isRemoval(delivered.rollout)) return true;
  // A waiting message was made before this one arrived, so it may repeat results that are settled now.
  if (queue.length > 0) return queue.some((it) => it.commitResults.length > 0);
  const hasLedgerChanged = ledger.version > (delivered.ledgerVersion ?? Infinity);
  // The app's stream may close now, and further events about the app may have waited for this delivery.
  const isAboutApps = delivered.appNews !== undefined;
  return isTextOutdated || hasLedgerChanged || isAboutApps;
}

function shownAfter(message: Message): ReadonlyMap<string, SeenCommit["shows"]> {
  const shows = new Map<string, SeenCommit["shows"]>(message.commitResults.map(({ commit, result }) => [commit, result]));
  if (message.event === "GitRepoRolledBack") shows.set(message.commit, "rolledBack");
  if (message.event === "GitRepoWaiting") shows.set(message.commit, "waiting");
  else if (message.event !== "GitRepoRemoved")
    shows.set(positionOf(message).commit, message.event === "GitRepoDeploying" ? "pending" : "ended");
  for (const it of message.own?.commits ?? []) shows.set(it.commit, shownAs(it));
  return shows;
}
