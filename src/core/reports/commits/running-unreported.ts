import type { Message } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { traitsOf } from "../../destination/traits.ts";
import { meansDeployed } from "../../delivery/stream/event-meaning.ts";
import { type Received, endFailure, endAcknowledged, runUnreported } from "../../delivery/stream/received.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReceiverPosition, positionAfter } from "../../delivery/stream/receiver-position.ts";
import type { Pass } from "../pass.ts";
import { amendLast } from "../../delivery/stream/queue.ts";
import { endThreadOfFailure } from "../../delivery/stream/thread.ts";
import { forgetAlerted } from "../../delivery/stream/alerted.ts";

// Events that a receiver did not ask for still change its position, and the next message is compared with that position.

/**
 * Counts a success that the receiver did not ask for as reported, so that the next failure is news again. If the receiver got no
 * message about this commit, its position stays, and the commit becomes `runningUnreported`. Returns true if the stream changed.
 */
export function noteReady({ stream, rule, rollout }: Pass): boolean {
  const position = lastPosition(stream, rule);
  const isRecovered = position?.commit === rollout.key.commit && !meansDeployed(position.event);
  const running = position?.commit === rollout.key.commit ? "" : rollout.key.commit;
  const isNoted = ((lastKeptMessage(stream, rule) ?? stream).runningUnreported ?? "") === running && !isRecovered;
  if (traitsOf(stream.destinationType).marksCommits || isNoted) return false;
  endFailure(stream);
  forgetAlerted(stream);
  if (lastKeptMessage(stream, rule) === undefined) endThreadOfFailure(stream);
  noteRunningUnreported(stream, rule, running);
  if (isRecovered) endWithoutReport(stream, rule, "GitRepoReady");
  return true;
}

/**
 * Treats the unreported running commit as acknowledged, unless `commit` is the same or is known to descend from it. `attempt` is
 * the attempt that was last seen ready.
 */
export function withRunningUnreported(
  received: Received,
  { commit, attempt }: { commit: string; attempt: string },
  knowledge: Knowledge,
): Received {
  const { runningUnreported, acknowledged } = received;
  if (runningUnreported === "" || runningUnreported === commit || knowledge.relation(runningUnreported, commit) === "ahead")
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

/** The last queued message that will not be withdrawn, if any. Under `latest`, waiting messages are withdrawn. */
function lastKeptMessage({ queue, front }: StreamState, rule: Rule): Message | undefined {
  return rule.order === "every" || front.phase === "sending" ? queue.at(-1) : undefined;
}

/** The receiver's position after `lastKeptMessage` is delivered. */
function lastPosition(stream: StreamState, rule: Rule): ReceiverPosition | null {
  const last = lastKeptMessage(stream, rule);
  return last === undefined ? stream.acknowledged : positionAfter(last);
}

/**
 * Records that the last reported or queued state has ended in `event`, which the receiver did not ask for. If that state begins
 * again, it is news. Returns true if this changed the stream.
 */
export function endWithoutReport(stream: StreamState, rule: Rule, event: EventType): boolean {
  const position = lastPosition(stream, rule);
  if (position === null || position.event === event) return false;
  if (lastKeptMessage(stream, rule) === undefined) endAcknowledged(stream, event);
  else amendLast(stream, { endedIn: event });
  return true;
}

/** Records the unreported running commit ("": none) on the last message to be sent, or else on the stream. */
function noteRunningUnreported(stream: StreamState, rule: Rule, commit: string): void {
  if (lastKeptMessage(stream, rule) === undefined) runUnreported(stream, commit);
  else amendLast(stream, { runningUnreported: commit });
}
