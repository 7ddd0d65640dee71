import type { Message } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isDeployedEvent } from "../../delivery/stream/event-meaning.ts";
import { type ReceivedState, clearOpenFailure, endAcknowledged, setRunningUnreported } from "../../delivery/stream/received.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReceiverPosition, getFinalPosition } from "../../delivery/stream/receiver-position.ts";
import type { ReportContext } from "../context.ts";
import { amendLastMessage } from "../../delivery/stream/queue.ts";
import { endFailureThread } from "../../delivery/stream/thread.ts";
import { clearAlertedReceivers } from "../../delivery/stream/alerted-receivers.ts";

// A receiver's position is the last commit and event that it got, and the next message is compared with that position. This file
// records the events that a receiver is not subscribed to. For example, a receiver that subscribes only to failures gets no
// message when a commit recovers, but must get one if that commit fails again.

/**
 * Counts a success that the receiver is not subscribed to as reported, so that the next failure is reported again. If the
 * receiver got no message about this commit, its position stays, and the commit becomes `runningUnreported`. Returns true if the
 * stream changed. A stream that marks commits is never changed.
 */
export function recordFilteredSuccess({ stream, rule, rollout }: ReportContext): boolean {
  const position = getLastPosition(stream, rule);
  const isRecovered = position?.commit === rollout.key.commit && !isDeployedEvent(position.event);
  // "" means none: the receiver got a message about the running commit.
  const unreportedCommit = position?.commit === rollout.key.commit ? "" : rollout.key.commit;
  const isRecorded = ((getLastKeptMessage(stream, rule) ?? stream).runningUnreported ?? "") === unreportedCommit && !isRecovered;
  if (getDestinationTraits(stream.destinationType).marksCommits || isRecorded) return false;
  clearOpenFailure(stream);
  clearAlertedReceivers(stream);
  if (getLastKeptMessage(stream, rule) === undefined) endFailureThread(stream);
  recordRunningUnreported(stream, rule, unreportedCommit);
  if (isRecovered) endWithoutReport(stream, rule, "GitRepoReady");
  return true;
}

/**
 * Treats the unreported running commit as acknowledged, unless `commit` is the same or is known to descend from it. `attempt` is
 * the attempt that was last seen ready.
 */
export function applyRunningUnreported(
  received: ReceivedState,
  { commit, attempt }: { commit: string; attempt: string },
  graph: CommitGraph,
): ReceivedState {
  const { runningUnreported, acknowledged } = received;
  if (runningUnreported === "" || runningUnreported === commit || graph.relation(runningUnreported, commit) === "ahead")
    return received;
  const position = {
    epoch: acknowledged?.epoch ?? 0,
    commit: runningUnreported,
    event: "GitRepoReady",
    attempt,
    rolledBackFrom: "",
  } as const;
  // The possible positions are from before that commit ran, so they are dropped.
  return { ...received, acknowledged: position, possible: [] };
}

/** The last queued message that will not be withdrawn, if any. Under `latest`, only a message in flight is kept. */
function getLastKeptMessage({ queue, head }: StreamState, rule: Rule): Message | undefined {
  return rule.order === "every" || head.phase === "sending" ? queue.at(-1) : undefined;
}

/** The receiver's position after the last kept message is delivered. */
function getLastPosition(stream: StreamState, rule: Rule): ReceiverPosition | null {
  const last = getLastKeptMessage(stream, rule);
  return last === undefined ? stream.acknowledged : getFinalPosition(last);
}

/**
 * Records that the last reported or queued state has ended in `event`, which the receiver is not subscribed to. If that state
 * begins again, it is reported. Returns true if this changed the stream.
 */
export function endWithoutReport(stream: StreamState, rule: Rule, event: EventType): boolean {
  const position = getLastPosition(stream, rule);
  if (position === null || position.event === event) return false;
  if (getLastKeptMessage(stream, rule) === undefined) endAcknowledged(stream, event);
  else amendLastMessage(stream, { endedIn: event });
  return true;
}

/** Records the unreported running commit ("": none) on the last message to be sent, or else on the stream. */
function recordRunningUnreported(stream: StreamState, rule: Rule, commit: string): void {
  if (getLastKeptMessage(stream, rule) === undefined) setRunningUnreported(stream, commit);
  else amendLastMessage(stream, { runningUnreported: commit });
}
