import { getDestinationTraits } from "../destination/traits.ts";
import { isRemovalRollout } from "../message/is-removal.ts";
import type { Message } from "../message/message.ts";
import { retryCleanupWithNewAccount } from "./commits/cleanup-streams.ts";
import { orphanStream } from "./commits/orphan.ts";
import { toShownState } from "./commits/app-statuses.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { isDeployedEvent } from "../delivery/stream/event-meaning.ts";
import type { SeenCommit } from "../delivery/stream/journal.ts";
import { isCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import { recordJournal } from "../delivery/stream/observed.ts";
import { setTextOutdated } from "../delivery/stream/queue.ts";
import { getMessagePosition } from "../delivery/stream/receiver-position.ts";
import { acknowledgeRow } from "../delivery/stream/rows.ts";
import { setShownStates } from "../delivery/stream/shown-states.ts";
import type { DeliveryState } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { buildMessageRow } from "./comments/rollout-row.ts";

/** Records what a receiver now shows, from the notes that `handleSendResult` returned for a send. */
export function recordSendResult(state: DeliveryState, effects: readonly DeliveryEffect[], now: number): void {
  for (const note of effects.flatMap((it) => (it.kind === "note" ? it.note : []))) {
    if (note.kind !== "delivered" && note.kind !== "parked") continue;
    const stream = state.streams.get(note.stream);
    if (stream === undefined) continue;
    if (note.kind === "delivered") handleDelivered(state, stream, note.message);
    else handleParked(state, stream, now);
  }
}

function handleParked(state: DeliveryState, stream: StreamState, now: number): void {
  if (isCleanupStream(stream.identity)) retryCleanupWithNewAccount(state, stream, now);
  // The rejection may show that no mark was ever written, so that there is nothing to close (denied-marks.ts).
  if (stream.orphanedFor === "unreported") orphanStream(state, { stream, reason: "unreported" }, now);
}

function handleDelivered(state: DeliveryState, stream: StreamState, message: Message): void {
  recordJournal(stream, setShownStates(stream.journal, getShownStates(message)));
  if (getDestinationTraits(stream.destinationType).keepsRow)
    acknowledgeRow(stream, buildMessageRow(message), { isDeployed: isDeployedEvent(getMessagePosition(message).event) });
  if (needsNewVerdict(stream, message)) state.toEvaluate.add(stream.gitRepoUid);
  if (stream.isTextOutdated && stream.queue.length === 0) setTextOutdated(stream, false);
}

/** True if the GitRepo must be evaluated again now that the message is delivered. */
function needsNewVerdict({ queue, ledger, isTextOutdated }: StreamState, delivered: Message): boolean {
  // A stream ends after its GitRepo has left the target.
  if (isRemovalRollout(delivered.rollout)) return true;
  // A queued message was built before this one was delivered, so it may repeat results that are settled now.
  if (queue.length > 0) return queue.some((it) => it.commitResults.length > 0);
  const hasLedgerChanged = ledger.version > (delivered.ledgerVersion ?? Infinity);
  // The app's stream may close now, and further events about the app may have waited for this delivery.
  const isAppMessage = delivered.appUpdate !== undefined;
  return isTextOutdated || hasLedgerChanged || isAppMessage;
}

function getShownStates(message: Message): ReadonlyMap<string, SeenCommit["shows"]> {
  const shows = new Map<string, SeenCommit["shows"]>(message.commitResults.map(({ commit, result }) => [commit, result]));
  if (message.event === "GitRepoRolledBack") shows.set(message.commit, "rolledBack");
  if (message.event === "GitRepoWaiting") shows.set(message.commit, "waiting");
  else if (message.event !== "GitRepoRemoved")
    shows.set(getMessagePosition(message).commit, message.event === "GitRepoDeploying" ? "pending" : "ended");
  for (const it of message.own?.commits ?? []) shows.set(it.commit, toShownState(it));
  return shows;
}
