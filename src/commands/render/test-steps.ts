import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { isWebhook } from "../../core/destination/kinds.ts";
import type { Message } from "../../core/message/message.ts";
import { hasFollowUp, mayStartThread } from "../../core/message/webhook/webhook-thread.ts";
import type { TestMessage } from "./test-message.ts";

/**
 * Performs a test message in one step, or a webhook with `followUp` in two: the first request, and then the follow-ups for the
 * same event, with the values stored from the first response. Returns the outcome of the last step that was performed.
 */
export async function runTestSteps(
  test: TestMessage,
  perform: (step: TestMessage) => Promise<SendOutcome>,
): Promise<SendOutcome> {
  const { rule, message } = test;
  const { config } = rule;
  if (!isWebhook(config) || !hasFollowUp(config)) return await perform(test);
  const first = await perform({
    ...test,
    message: mayStartThread(config.followUp, message) ? message : toPrecedingFailure(message),
  });
  if (first.kind !== "delivered") return first;
  const { thread, remark } = first;
  if (thread === undefined) return { kind: "park", code: "Refused", reason: `the first request was accepted, but ${remark}` };
  // A thread that was just created cannot be lost. A 404 means a wrong path here, and must not start another thread.
  const strict = { ...config, followUp: { ...config.followUp, lostWhen: "false" } };
  return await perform({ ...test, rule: { ...rule, config: strict }, thread });
}

/** The failure that precedes a recovery, because a recovery cannot start a thread itself. */
function toPrecedingFailure({ endsFailure: _endsFailure, ...message }: Message): Message {
  const failure = { kind: "job", message: "This is only a test.", clusters: [] } as const;
  const event = message.appUpdate === undefined ? "GitRepoFailed" : "AppFailed";
  return { ...message, event, rolledBackTo: "", rollout: { ...message.rollout, phase: "failed", failure } };
}
