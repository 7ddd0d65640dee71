import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { shownAs } from "../deciding/own-statuses.ts";
import type { DeliveryEffect, Note, Send } from "../stream/effect.ts";
import { withShownStates } from "../stream/shown-states.ts";
import { rowOf } from "./rollout-row.ts";
import { changeAccount } from "../deciding/leftovers.ts";
import { orphan } from "../deciding/orphan.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { Outcome, ParkCode } from "../stream/outcome.ts";
import { dropFront, giveUp, shiftFront, noteTextOutdated } from "../stream/queue.ts";
import { reportOthersAgain, reportAgain } from "./report-again.ts";
import type { SeenCommit } from "../stream/journal.ts";
import { meansDeployed } from "../stream/event-meaning.ts";
import { acknowledge } from "../stream/received.ts";
import { type DeliveryState, markUnsaved, markUnsavedInTime } from "../stream/state.ts";
import { isLeftover } from "../stream/leftover-identity.ts";
import { becomeParked, awaitRetry } from "../stream/front.ts";
import type { StreamState } from "../stream/stream.ts";
import { positionOf } from "../stream/receiver-position.ts";
import { recordJournal } from "../stream/observed.ts";
import { acknowledgeRow } from "../stream/rows.ts";
import { acknowledgeThread } from "../stream/thread.ts";
import { isRemoval } from "../../message/is-removal.ts";

/**
 * Applies the outcome of a try to its stream. After a failure the GitRepo is also judged again (`touchAfter` in core/step.ts),
 * which under `latest` withdraws a message that is no longer true.
 */
export function learn(
  state: DeliveryState,
  { stream: key, outcome }: { stream: string; outcome: Outcome },
  now: number,
): DeliveryEffect[] {
  settleEndpoint(state, { key, outcome }, now);
  const stream = state.streams.get(key);
  if (stream === undefined) return [];
  const { front, rule } = stream;
  const [message] = stream.queue;
  if (message === undefined || rule === null || front.phase !== "sending") return [];
  // The GitRepo's new shard waits until no message is in flight.
  if (stream.orphanedFor === "moved") markUnsaved(state, stream, { isUrgent: true, now });
  const send = { stream: key, message, rule };
  if (outcome.kind !== "delivered") return [{ kind: "note", note: learnFailure(state, { stream, send, outcome }, now) }];
  const hadThread = stream.thread !== null;
  acknowledgeThread(stream, outcome.thread ?? null, message);
  // Until a thread's values are stored, a crash repeats its first request.
  if (hadThread || stream.thread !== null) markUnsaved(state, stream, { isUrgent: true, now });
  deliver(state, { stream, message }, now);
  return [{ kind: "note", note: { ...send, ...outcome } }];
}

interface FailedSend {
  readonly stream: StreamState;
  readonly send: Omit<Send, "verify">;
  readonly outcome: Exclude<Outcome, { kind: "delivered" }>;
}

function learnFailure(state: DeliveryState, { stream, send, outcome }: FailedSend, now: number): Note {
  const { reason } = outcome;
  // Give up at last, so that one message cannot block the queue for ever.
  if (send.rule.order === "every" && now - stream.triedSinceMs >= limits.giveUpMs) {
    giveUp(stream);
    markUnsaved(state, stream, { isUrgent: false, now });
    return { kind: "abandoned", ...send, reason };
  }
  // Save the first failure and each parking, so that users see them in the Delivery.
  if (stream.lastError === "" || outcome.kind === "park") markUnsaved(state, stream, { isUrgent: false, now });
  if (outcome.kind === "park") {
    const notBeforeMs = now + parkedMsOf(outcome.code, stream.front.parkings);
    becomeParked(stream, { parkedFor: outcome.code, parkedCommit: positionOf(send.message).commit, notBeforeMs }, reason);
    dropLeft(stream, send.message);
    if (isLeftover(stream.identity)) changeAccount(state, stream, now);
    // The refusal may show that there is nothing to close.
    if (stream.orphanedFor === "unreported") orphan(state, { stream, reason: "unreported" }, now);
    return { kind: "parked", ...send, code: outcome.code, reason };
  }
  awaitRetry(stream, outcome, now);
  dropLeft(stream, send.message);
  return { kind: outcome.kind === "retry" ? "retried" : "unknown", ...send, reason };
}

/** A server's refusal may pass within seconds, as while a token is replaced. So the first pauses after one are short. */
const refusedMinMs = 15_000;

function parkedMsOf(code: ParkCode, parkings: number): number {
  if (code === "SecretMissing") return limits.parkedSecretMs;
  const mayPass = code === "Unauthorized" || code === "Refused" || code === "NotFound";
  return mayPass ? Math.min(refusedMinMs * 2 ** parkings, limits.parkedMs) : limits.parkedMs;
}

/** Counts the outcome for the endpoint that got the request, even if the stream has another address by now. */
function settleEndpoint(state: DeliveryState, { key, outcome }: { key: string; outcome: Outcome }, now: number): void {
  const address = state.inFlight.get(key);
  if (address === undefined) return;
  state.inFlight.delete(key);
  state.endpoints.settle(address, outcome, now);
}

function deliver(state: DeliveryState, { stream, message }: { stream: StreamState; message: Message }, now: number): void {
  // This comes first, while the stream still has the error that the Delivery shows.
  markUnsavedInTime(state, stream, now);
  acknowledge(stream, message);
  const position = positionOf(message);
  recordJournal(stream, withShownStates(stream.journal, shownAfter(message)));
  if (traitsOf(stream.destinationType).keepsRow)
    acknowledgeRow(stream, rowOf(message), { isDeployed: meansDeployed(position.event) });
  if (stream.orphanedFor === "unreported" || stream.orphanedFor === "removed")
    reportOthersAgain(state, { stream, closed: message.fates.filter(({ fate }) => fate !== "gone") }, now);
  if (stream.front.isClosed) reportAgain(state, stream, now);
  shiftFront(stream, message, now);
  if (stream.isTextOutdated && stream.queue.length === 0) {
    noteTextOutdated(stream, false);
    state.toJudge.add(stream.gitRepoUid);
  }
  // A word that came while the message was on its way is still to be told.
  if (stream.queue.length === 0 && stream.ledger.version > (message.ledgerVersion ?? Infinity))
    state.toJudge.add(stream.gitRepoUid);
  // The stream ends after a removal. One that holds apps may end now, and other news about them may have waited.
  if (isRemoval(message.rollout) || (message.appNews !== undefined && stream.queue.length === 0))
    state.toJudge.add(stream.gitRepoUid);
  // The next message was made before this one arrived, so it may repeat fates that are settled now.
  if (stream.queue.some((it) => it.fates.length > 0)) state.toJudge.add(stream.gitRepoUid);
}

function shownAfter(message: Message): ReadonlyMap<string, SeenCommit["shows"]> {
  const shows = new Map<string, SeenCommit["shows"]>(message.fates.map(({ commit, fate }) => [commit, fate]));
  if (message.event === "GitRepoRolledBack") shows.set(message.commit, "rolledBack");
  if (message.event === "GitRepoWaiting") shows.set(message.commit, "waiting");
  else if (message.event !== "GitRepoRemoved")
    shows.set(positionOf(message).commit, message.event === "GitRepoDeploying" ? "pending" : "ended");
  for (const it of message.own?.commits ?? []) shows.set(it.commit, shownAs(it));
  return shows;
}

/** Drops a failed message that was in flight when the stream became an orphan. Only closing messages are retried (orphan.ts). */
function dropLeft(stream: StreamState, { event }: Message): void {
  const isLeft = stream.orphanedFor !== "" && stream.orphanedFor !== "moved";
  if (isLeft && traitsOf(stream.destinationType).marksCommits && event !== "GitRepoRemoved") dropFront(stream);
}
