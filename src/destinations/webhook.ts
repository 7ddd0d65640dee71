import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { FollowUp } from "../core/destination/kinds/webhook-config.ts";
import { jsonOrText } from "../core/fleet/raw-value.ts";
import { limits } from "../core/limits.ts";
import { eventDocument } from "../core/message/event-document.ts";
import { shortSha } from "../core/message/sentences/names.ts";
import { webhookBody } from "../core/message/webhook/webhook-body.ts";
import { followUpBody, followUpPath } from "../core/message/webhook/webhook-follow-up.ts";
import { webhookStatuses } from "../core/message/webhook/webhook-statuses.ts";
import { hasFollowUp, mayBegin, type Remembered, rememberedFor, threadAfter } from "../core/message/webhook/webhook-thread.ts";
import type { WebhookConfig } from "../core/notification/rule.ts";
import type { Destination } from "./destination.ts";
import { expressionOf } from "./webhook-answer.ts";
import { rememberFrom } from "./webhook-remember.ts";
import { exchange, type Exchanged, made, receiverOf, type WebhookTry } from "./webhook-request.ts";

/**
 * A webhook: one request for each message or status, or the follow-ups if the message continues a thread.
 * `webhook-id` and body are the same
 * on every attempt, so the receiver can recognise a repeat after a lost answer. `webhook-timestamp` is the time of the attempt
 * (Standard Webhooks 1.0). `attempt.verify` is ignored, because a receiver cannot be asked which messages it has.
 */
export const webhook: Destination<WebhookConfig> = {
  async apply(attempt, io, signal): Promise<Outcome> {
    const { config, message } = attempt;
    const trying = { attempt, io, signal };
    if (config.perCommit === true) return await sendStatuses(trying);
    if (!hasFollowUp(config)) return (await sendFirst(trying)).outcome;
    const { followUp } = config;
    const delivered = (outcome: Extract<Outcome, { kind: "delivered" }>, values: Remembered): Outcome => {
      const thread = threadAfter(config, message, values);
      return { ...outcome, ...(thread !== null && { thread }) };
    };
    const remembered = rememberedFor(config, message, attempt.thread);
    if (remembered !== null) {
      const outcome = await sendFollowUps(trying, { followUp, remembered });
      if (outcome !== "lost") return outcome.kind === "delivered" ? delivered(outcome, remembered) : outcome;
    }
    if (!mayBegin(followUp, message)) {
      const remark = `${receiverOf(config)} no longer has the message or issue that was created for the failure, so nothing was sent`;
      return { kind: "delivered", ...(remembered !== null && { remark }) };
    }
    const { outcome, response, secrets } = await sendFirst(trying);
    if (outcome.kind !== "delivered" || response === null) return outcome;
    const taken = rememberFrom(followUp, response, secrets);
    // The receiver has the message, so a retry would only post it again.
    if (taken.kind === "unusable") return { kind: "delivered", remark: `no follow-up is possible: ${taken.reason}` };
    return delivered(outcome, taken.remembered);
  },
};

async function sendFirst(trying: WebhookTry): Promise<Exchanged> {
  const { config, message } = trying.attempt;
  return await exchange(trying, () => {
    return { id: message.id, method: config.method, path: "", content: made("body", () => webhookBody(config, trying.attempt)) };
  });
}

/** A replaced commit may be gone from the host, after a force-push. That must not keep the current commit from its status. */
const refusals: ReadonlySet<string> = new Set(["NotFound", "Gone", "Refused"]);

/** Sends one request for each status of the message, until one fails. */
async function sendStatuses(trying: WebhookTry): Promise<Outcome> {
  const { config, message: whole, stream, pendingCommits } = trying.attempt;
  const statuses = webhookStatuses(whole, pendingCommits);
  let remark = "";
  for (const [index, { message, status }] of statuses.entries()) {
    const exchanged = await exchange({ ...trying, attempt: { ...trying.attempt, message } }, () => ({
      id: `${message.id}-${shortSha(message.commit)}`,
      method: config.method,
      path: "",
      content: made("body", () => webhookBody(config, { message, stream, status })),
    }));
    const { outcome } = exchanged;
    if (outcome.kind === "delivered") {
      remark ||= outcome.remark ?? "";
      continue;
    }
    if (outcome.kind !== "park") return afterLateArrival(exchanged, trying.io.now());
    if (index === statuses.length - 1 || !refusals.has(outcome.code)) return outcome;
    remark = `the status of commit ${shortSha(message.commit)} was not updated: ${outcome.reason}`;
  }
  return { kind: "delivered", ...(remark !== "" && { remark }) };
}

/** Sends the requests whose `when` is true, until one fails. "lost": the receiver no longer has the thread. */
async function sendFollowUps(
  trying: WebhookTry,
  { followUp, remembered }: { followUp: FollowUp; remembered: Remembered },
): Promise<Outcome | "lost"> {
  const { config, message, stream } = trying.attempt;
  let remark = "";
  for (const [index, request] of followUp.requests.entries()) {
    const field = `followUp.requests[${index}]`;
    const wanted = expressionOf(followUp, request.when).ask(eventDocument(message));
    if (wanted.kind === "error")
      return { kind: "park", code: "TemplateFailed", reason: `webhook.${field}.when cannot be evaluated: ${wanted.error}` };
    if (wanted.kind === "no") continue;
    const content = { request, message, stream, remembered };
    const exchanged = await exchange(trying, () => ({
      // A receiver that drops repeated ids must not drop the second request of a message.
      id: `${message.id}-${index + 1}`,
      method: request.method,
      path: made(`${field}.path`, () => followUpPath(config, content)),
      content: made(`${field}.body`, () => followUpBody(config, content)),
    }));
    const { outcome } = exchanged;
    if (outcome.kind === "delivered") {
      remark ||= outcome.remark ?? "";
      continue;
    }
    if (outcome.kind !== "park") return afterLateArrival(exchanged, trying.io.now());
    return isLost(followUp, exchanged) ? "lost" : { ...outcome, reason: `webhook.${field}: ${outcome.reason}` };
  }
  return { kind: "delivered", ...(remark !== "" && { remark }) };
}

function isLost(followUp: FollowUp, { response }: Exchanged): boolean {
  if (response === null) return false;
  return (
    expressionOf(followUp, followUp.lostWhen).ask({ status: response.status, answer: jsonOrText(response.body) }).kind === "yes"
  );
}

/**
 * Delays the stream after an edit that may still be on its way: it had no answer, or a gateway gave up on it (504). If it arrived
 * after the next edit, it would bring back an older state.
 */
function afterLateArrival({ outcome, response }: Exchanged, now: number): Outcome {
  const settledMs = now + limits.lateFollowUpMs;
  if (outcome.kind === "unknown" && response === null) return { ...outcome, settledMs };
  if (outcome.kind !== "retry" || response?.status !== 504) return outcome;
  return { ...outcome, notBeforeMs: Math.max(outcome.notBeforeMs, settledMs) };
}
