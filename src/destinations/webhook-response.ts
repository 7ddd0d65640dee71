import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { parseJsonOrText, toObject } from "../core/fleet/raw-value.ts";
import { compileCondition, type CompiledExpression } from "../core/notification/conditions/condition.ts";
import type { WebhookConfig } from "../core/notification/rule.ts";
import { truncate } from "../core/text/truncate.ts";
import { toOneLine } from "../core/text/one-line.ts";
import type { HttpResponse } from "../http/request.ts";
import { toWebhookOutcome } from "./webhook-outcome.ts";
import { maskKnownSecrets } from "./mask-secrets.ts";

/** The maximum length of a receiver's rejection reason, as quoted in a condition. Reasons are codes or one sentence. */
const receiverReasonMax = 200;

interface ResponseContext {
  /** The receiver's name in error messages. */
  readonly receiver: string;
  /** All secrets used in the request. The response may repeat them. */
  readonly secrets: Iterable<string>;
  readonly now: number;
}

/** The transient errors of Slack's API, each with the equivalent HTTP status. */
const transientErrors: ReadonlyMap<string, number> = new Map([
  ["ratelimited", 429],
  ["rate_limited", 429],
  ["request_timeout", 408],
  ["internal_error", 500],
  ["fatal_error", 500],
  ["update_failed", 500],
  ["service_unavailable", 503],
]);

/**
 * Checks a 2xx response against `webhook.deliveredWhen`. Slack's API, for example, rejects a message with 200 and `{"ok":
 * false}`.
 */
export function evaluateDeliveredWhen(
  config: WebhookConfig,
  response: HttpResponse,
  { receiver, secrets, now }: ResponseContext,
): SendOutcome {
  const { deliveredWhen } = config;
  if (deliveredWhen === "" || response.isAssumed === true) return { kind: "delivered" };
  // The status shows that the receiver has the message. Each retry would post it again, and get the same response.
  if (response.unreadableReason !== undefined)
    return { kind: "delivered", remark: `webhook.deliveredWhen was not checked: ${response.unreadableReason}` };
  const statusText = `${receiver} returned ${response.status}`;
  if (response.isIncomplete === true) return { kind: "unknown", reason: `${statusText}, but the response body is incomplete` };
  const answer = parseJsonOrText(response.body);
  const result = getCompiledExpression(config, deliveredWhen).evaluate({ answer });
  if (result.kind === "yes") return { kind: "delivered" };
  const reason = sanitizeReason(findReason(answer), secrets);
  // A transient error is retried as if the response had the equivalent HTTP status.
  const mapped = toWebhookOutcome({ ...response, status: transientErrors.get(reason) ?? response.status }, { receiver, now });
  if (mapped.kind === "retry") return { ...mapped, reason: `${statusText} with the temporary error ${reason}` };
  const fallbackReason =
    typeof answer === "string" ? "the response is not JSON" : "the response does not have the expected fields";
  const shownReason = reason || (result.kind === "no" ? "no reason given" : fallbackReason);
  return {
    kind: "park",
    code: "Refused",
    reason: `${statusText} but rejected the message: ${shownReason}. The response does not satisfy webhook.deliveredWhen: ${deliveredWhen}`,
  };
}

/**
 * The reason that comes with a status other than 2xx; "" if there is none. Only `send` shows it, because its user can also reach
 * the receiver without Signalman. Slack's webhooks respond in plain text, and PagerDuty and GitHub give the details in `errors`.
 */
export function extractRejectionReason({ body, unreadableReason }: HttpResponse, secrets: Iterable<string>): string {
  const answer = parseJsonOrText(body);
  if (unreadableReason !== undefined || body.trimStart().startsWith("<")) return "";
  const { errors } = toObject(answer);
  const parts = [answer, ...(Array.isArray(errors) ? (errors as unknown[]) : [])];
  const reasons = parts.map((it) => (typeof it === "string" ? it : findReason(it)));
  return sanitizeReason(reasons.filter(Boolean).join(": "), secrets);
}

function sanitizeReason(reason: string, secrets: Iterable<string>): string {
  return truncate(maskKnownSecrets(toOneLine(reason), secrets), receiverReasonMax);
}

/**
 * The fields that hold a receiver's reason: `error` (Slack, Google), `description` (Telegram), `errmsg` (DingTalk, WeCom) and
 * `msg` (Lark, Zulip).
 */
const reasonFields = ["error", "errmsg", "msg", "message", "description"];

/**
 * The receiver's reason; "" if it gives none. No other part of a response is shown in a condition. Otherwise an author of
 * Notifications could read from servers that only Signalman can reach.
 */
function findReason(answer: unknown): string {
  const fields = toObject(answer);
  for (const value of reasonFields.map((it) => fields[it])) {
    if (typeof value === "string" && value !== "") return value;
    if (typeof value === "object" && value !== null) return findReason(value);
  }
  return "";
}

/** A cache by configuration and source, because compiling an expression takes longer than evaluating it. */
const compiled = new WeakMap<object, Map<string, CompiledExpression>>();

export function getCompiledExpression(config: object, source: string): CompiledExpression {
  const cache = compiled.get(config) ?? new Map<string, CompiledExpression>();
  const expression = cache.get(source) ?? compileCondition(source);
  compiled.set(config, cache.set(source, expression));
  return expression;
}
