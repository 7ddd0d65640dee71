import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import type { FollowUp } from "../core/destination/kinds/webhook-config.ts";
import { parseJsonOrText } from "../core/fleet/raw-value.ts";
import { limits } from "../core/limits.ts";
import { buildFilterData } from "../core/message/event-document.ts";
import { shortenSha } from "../core/message/sentences/names.ts";
import { renderWebhookBody } from "../core/message/webhook/webhook-body.ts";
import { renderFollowUpBody, renderFollowUpPath } from "../core/message/webhook/webhook-follow-up.ts";
import { listWebhookStatuses } from "../core/message/webhook/webhook-statuses.ts";
import {
  hasFollowUp,
  mayStartThread,
  type RememberedValues,
  getThreadValues,
  advanceThread,
} from "../core/message/webhook/webhook-thread.ts";
import type { WebhookConfig } from "../core/notification/rule.ts";
import type { Destination } from "./destination.ts";
import { getCompiledExpression } from "./webhook-response.ts";
import { extractRememberedValues } from "./webhook-remember.ts";
import {
  sendWebhookRequest,
  type WebhookResult,
  renderWebhookField,
  getWebhookReceiverName,
  type WebhookSendContext,
} from "./webhook-request.ts";

/**
 * A webhook: one request for each message or status, or the follow-ups if the message continues a thread. `webhook-id` and body
 * are the same on every attempt, so the receiver can detect a duplicate after a lost response. `webhook-timestamp` is the time of
 * the attempt (Standard Webhooks 1.0). `attempt.verify` is ignored, because a receiver cannot be queried for the messages that it
 * has.
 */
export const webhookDestination: Destination<WebhookConfig> = {
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const { config, message } = attempt;
    const context = { attempt, io, signal };
    if (config.perCommit === true) return await sendStatuses(context);
    if (!hasFollowUp(config)) return (await sendInitialRequest(context)).outcome;
    const { followUp } = config;
    const addThread = (outcome: Extract<SendOutcome, { kind: "delivered" }>, values: RememberedValues): SendOutcome => {
      const thread = advanceThread(config, message, values);
      return { ...outcome, ...(thread !== null && { thread }) };
    };
    const remembered = getThreadValues(config, message, attempt.thread);
    if (remembered !== null) {
      const outcome = await sendFollowUps(context, { followUp, remembered });
      if (outcome !== "lost") return outcome.kind === "delivered" ? addThread(outcome, remembered) : outcome;
    }
    if (!mayStartThread(followUp, message)) {
      const remark = `${getWebhookReceiverName(config)} no longer has the message or issue that was created for the failure, so nothing was sent`;
      return { kind: "delivered", ...(remembered !== null && { remark }) };
    }
    const { outcome, response, secrets } = await sendInitialRequest(context);
    if (outcome.kind !== "delivered" || response === null) return outcome;
    const extracted = extractRememberedValues(followUp, response, secrets);
    // The receiver has the message, so a retry would only post it again.
    if (extracted.kind === "unusable") return { kind: "delivered", remark: `no follow-up is possible: ${extracted.reason}` };
    return addThread(outcome, extracted.remembered);
  },
};

async function sendInitialRequest(context: WebhookSendContext): Promise<WebhookResult> {
  const { config, message } = context.attempt;
  return await sendWebhookRequest(context, () => ({
    id: message.id,
    method: config.method,
    path: "",
    content: renderWebhookField("body", () => renderWebhookBody(config, context.attempt)),
  }));
}

/** A replaced commit may be gone from the host after a force-push. That must not block the status of the current commit. */
const rejectionCodes: ReadonlySet<string> = new Set(["NotFound", "Gone", "Refused"]);

/** Sends one request for each status of the message, until one fails. */
async function sendStatuses(context: WebhookSendContext): Promise<SendOutcome> {
  const { config, message: original, stream, pendingCommits } = context.attempt;
  const statuses = listWebhookStatuses(original, pendingCommits);
  let remark = "";
  for (const [index, { message, status }] of statuses.entries()) {
    const result = await sendWebhookRequest({ ...context, attempt: { ...context.attempt, message } }, () => ({
      id: `${message.id}-${shortenSha(message.commit)}`,
      method: config.method,
      path: "",
      content: renderWebhookField("body", () => renderWebhookBody(config, { message, stream, status })),
    }));
    const { outcome } = result;
    if (outcome.kind === "delivered") {
      remark ||= outcome.remark ?? "";
      continue;
    }
    if (outcome.kind !== "park") return delayForLateArrival(result, context.io.now());
    // The last status is the current commit's, so its rejection parks the message.
    if (index === statuses.length - 1 || !rejectionCodes.has(outcome.code)) return outcome;
    remark = `the status of commit ${shortenSha(message.commit)} was not updated: ${outcome.reason}`;
  }
  return { kind: "delivered", ...(remark !== "" && { remark }) };
}

/** Sends the requests whose `when` is true, until one fails. "lost": the receiver no longer has the thread. */
async function sendFollowUps(
  context: WebhookSendContext,
  { followUp, remembered }: { followUp: FollowUp; remembered: RememberedValues },
): Promise<SendOutcome | "lost"> {
  const { config, message, stream } = context.attempt;
  let remark = "";
  for (const [index, request] of followUp.requests.entries()) {
    const field = `followUp.requests[${index}]`;
    const wanted = getCompiledExpression(followUp, request.when).evaluate(buildFilterData(message));
    if (wanted.kind === "error")
      return { kind: "park", code: "TemplateFailed", reason: `webhook.${field}.when cannot be evaluated: ${wanted.error}` };
    if (wanted.kind === "no") continue;
    const content = { request, message, stream, remembered };
    const result = await sendWebhookRequest(context, () => ({
      // A receiver that drops repeated ids must not drop the second request of a message.
      id: `${message.id}-${index + 1}`,
      method: request.method,
      path: renderWebhookField(`${field}.path`, () => renderFollowUpPath(config, content)),
      content: renderWebhookField(`${field}.body`, () => renderFollowUpBody(config, content)),
    }));
    const { outcome } = result;
    if (outcome.kind === "delivered") {
      remark ||= outcome.remark ?? "";
      continue;
    }
    if (outcome.kind !== "park") return delayForLateArrival(result, context.io.now());
    return isThreadLost(followUp, result) ? "lost" : { ...outcome, reason: `webhook.${field}: ${outcome.reason}` };
  }
  return { kind: "delivered", ...(remark !== "" && { remark }) };
}

function isThreadLost(followUp: FollowUp, { response }: WebhookResult): boolean {
  if (response === null) return false;
  const lostWhen = getCompiledExpression(followUp, followUp.lostWhen);
  return lostWhen.evaluate({ status: response.status, answer: parseJsonOrText(response.body) }).kind === "yes";
}

/**
 * Delays the stream after an edit that may still be in flight: it got no response, or a gateway timed out (504). If it arrived
 * after the next edit, it would restore an older state.
 */
function delayForLateArrival({ outcome, response }: WebhookResult, now: number): SendOutcome {
  const settledMs = now + limits.lateFollowUpMs;
  if (outcome.kind === "unknown" && response === null) return { ...outcome, settledMs };
  if (outcome.kind !== "retry" || response?.status !== 504) return outcome;
  return { ...outcome, notBeforeMs: Math.max(outcome.notBeforeMs, settledMs) };
}
