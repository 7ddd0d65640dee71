import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { WebhookThread } from "../../message/webhook/webhook-thread.ts";
import { type Change, changeStream } from "./change.ts";

/** The thread, such as a chat message, that a webhook with `followUp` continues at its receiver. */
export interface ThreadState {
  /** null if the next message begins a thread, and for all other destinations. */
  readonly thread: WebhookThread | null;
}

const change: Change<ThreadState> = changeStream;

/** Keeps the thread of a delivered message, unless it is the thread of a failure that has since ended without a report. */
export function acknowledgeThread(
  stream: ThreadState,
  thread: WebhookThread | null,
  { endedIn, runningUnreported }: Message,
): void {
  if (stream.thread !== thread) change(stream, { thread });
  if (endedIn !== undefined || Boolean(runningUnreported)) endFailureThread(stream);
}

/** The failure has ended without a message, so the next failure begins a thread of its own. */
export function endFailureThread(stream: ThreadState): void {
  if (stream.thread?.per === "failure") change(stream, { thread: null });
}

export function adoptThread(stream: ThreadState, { thread }: ThreadState): void {
  change(stream, { thread });
}

/** How long a stream waits for a request that another process may have sent. */
export function getOtherProcessWaitMs({ thread }: ThreadState): number {
  return thread === null ? limits.unknownOutcomeMs : limits.lateFollowUpMs;
}
