import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { getWebhookEgressUse } from "../core/destination/egress-use.ts";
import type { WebhookMethod } from "../core/destination/kinds/webhook-config.ts";
import { toShortHash } from "../core/fleet/short-hash.ts";
import { limits } from "../core/limits.ts";
import { formatStreamName } from "../core/message/stream-name.ts";
import { type WebhookBody, addBodyField } from "../core/message/webhook/webhook-body.ts";
import { applyFollowUpPath } from "../core/message/webhook/webhook-follow-up.ts";
import { encodeHeaderValue, renderWebhookHeaders } from "../core/message/webhook/webhook-headers.ts";
import { renderWebhookUrl, setQueryParams } from "../core/message/webhook/webhook-url.ts";
import type { WebhookConfig } from "../core/notification/rule.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { EgressRefusedError } from "../http/egress.ts";
import { HttpError } from "../http/http-error.ts";
import type { HttpRequest, HttpResponse } from "../http/request.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import { ValidatingSecretReader } from "../secrets/secret-reader.ts";
import type { Attempt, DestinationIo } from "./destination.ts";
import { evaluateDeliveredWhen, extractRejectionReason } from "./webhook-response.ts";
import { toWebhookOutcome } from "./webhook-outcome.ts";
import { readWebhookSecrets } from "./webhook-secrets.ts";

/** One attempt to deliver a message, in one request or several. */
export interface WebhookSendContext {
  readonly attempt: Attempt<WebhookConfig>;
  readonly io: DestinationIo;
  readonly signal: AbortSignal;
}

/** The parts that differ between the requests of one message. */
export interface RequestParts {
  /** `webhook-id`. */
  readonly id: string;
  readonly method: WebhookMethod;
  /** See `applyFollowUpPath`; "" for the webhook's own URL. */
  readonly path: string;
  readonly content: WebhookBody;
}

export interface WebhookResult {
  readonly outcome: SendOutcome;
  /** null if no response was received. */
  readonly response: HttpResponse | null;
  /** All secrets used in the request. The response may repeat them. */
  readonly secrets: ReadonlySet<string>;
}

/** Builds one request, sends it and evaluates the response. `render` may throw a `TemplateFieldError`; no Secret is read then. */
export async function sendWebhookRequest(
  { attempt, io, signal }: WebhookSendContext,
  render: () => RequestParts,
): Promise<WebhookResult> {
  const reader = new ValidatingSecretReader(io, signal);
  const secrets = reader.values;
  let request: HttpRequest;
  try {
    request = await buildWebhookRequest(attempt, render(), { secrets: reader, now: io.now() });
  } catch (error) {
    return { outcome: toUnsentOutcome(error), response: null, secrets };
  }
  const { receiver } = request;
  const { pager, secretsHash: expectedHash } = attempt.rule;
  // An alert must be resolved at the receiver that opened it. A hash of the pager's secrets identifies that receiver.
  const secretsHash = pager === undefined || secrets.size === 0 ? undefined : toShortHash(JSON.stringify([...secrets].sort()));
  if (expectedHash !== undefined && expectedHash !== secretsHash) {
    const remark = `its Secret has changed, so the alert at the previous receiver (${receiver}) was not resolved. Resolve that alert manually`;
    return { outcome: { kind: "delivered", remark }, response: null, secrets };
  }
  try {
    const response = await io.http(request, signal);
    const quoted = attempt.message.isTest === true ? extractRejectionReason(response, secrets) : "";
    const outcome = toWebhookOutcome(response, { receiver, now: io.now(), quoted });
    if (outcome.kind !== "delivered") return { outcome, response, secrets };
    const evaluated = evaluateDeliveredWhen(attempt.config, response, { receiver, secrets, now: io.now() });
    return {
      outcome: evaluated.kind === "delivered" && secretsHash ? { ...evaluated, secretsHash } : evaluated,
      response,
      secrets,
    };
  } catch (error) {
    return { outcome: toNoResponseOutcome(error, receiver), response: null, secrets };
  }
}

/** @throws TemplateFieldError, SecretMissingError or UnusableSecretError, and any other error from reading a Secret. */
async function buildWebhookRequest(
  attempt: Attempt<WebhookConfig>,
  { id, method, path, content }: RequestParts,
  { secrets, now }: { secrets: ValidatingSecretReader; now: number },
): Promise<HttpRequest> {
  const { config, message, stream } = attempt;
  // Templates first: if one fails, no Secret is read.
  const headers = renderWebhookField("headers", () => renderWebhookHeaders(config, attempt));
  const configuredUrl = renderWebhookField("url", () => renderWebhookUrl(config, attempt));
  const { contentType } = content;
  const { url, headers: authorization, bodyField, sign, tls } = await readWebhookSecrets(config, secrets);
  const body = addBodyAuth(content, config, bodyField);
  const timestamp = String(Math.floor(now / 1_000));
  return {
    method,
    url: applyFollowUpPath(setQueryParams(url ?? configuredUrl, config), path),
    receiver: getWebhookReceiverName(config),
    headers: {
      "user-agent": "signalman",
      ...headers,
      ...(contentType !== null && { "content-type": contentType }),
      ...authorization,
      "webhook-id": id,
      "webhook-timestamp": timestamp,
      ...(sign !== null && { "webhook-signature": sign({ id, timestamp, body }) }),
      "signalman-stream": encodeHeaderValue(formatStreamName(message, stream)),
      "signalman-sequence": String(message.sequence),
    },
    body,
    ...(tls !== null && { tls }),
    ...(attempt.rule.owner !== undefined && { owner: attempt.rule.owner }),
    use: getWebhookEgressUse(config, attempt.rule),
    timeoutMs: config.timeoutMs,
  };
}

function addBodyAuth(content: WebhookBody, { auth }: WebhookConfig, value: string | null): string {
  if (auth.kind !== "body" || value === null) return content.body;
  const body = addBodyField(content, { name: auth.field, value });
  if (body !== null) return body;
  throw new TemplateFieldError(
    `webhook.auth.body cannot add "${auth.field}". Make webhook.body a JSON object or a form without that field.`,
  );
}

/**
 * The receiver's name in error messages: only the host, because paths are often secret. A URL from a Secret is not shown at all.
 */
export function getWebhookReceiverName({ url, urlSecret }: WebhookConfig): string {
  if (urlSecret !== null) return `the URL in Secret ${urlSecret.namespace}/${urlSecret.name}`;
  return /^https?:\/\/([^/?#]+)/.exec(url)?.[1] ?? "the receiver";
}

/** A template error, with the field that holds the template. */
class TemplateFieldError extends Error {
  override readonly name = "TemplateFieldError";
}

/**
 * Renders the template of `field`.
 * @throws TemplateFieldError if that fails.
 */
export function renderWebhookField<Result>(field: string, render: () => Result): Result {
  try {
    return render();
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new TemplateFieldError(`The template in webhook.${field} failed at ${error.message}`, { cause: error });
  }
}

/** The outcome for an error that happened before the request was sent. */
function toUnsentOutcome(error: unknown): SendOutcome {
  if (error instanceof TemplateFieldError) return { kind: "park", code: "TemplateFailed", reason: error.message };
  if (error instanceof SecretMissingError || error instanceof UnusableSecretError) {
    return { kind: "park", code: "SecretMissing", reason: error.message };
  }
  const reason = error instanceof Error ? error.message.slice(0, limits.conditionMessageMax) : "a Secret could not be read";
  return { kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0, endpoint: "unasked" };
}

function toNoResponseOutcome(error: unknown, receiver: string): SendOutcome {
  if (error instanceof EgressRefusedError) return { kind: "park", code: "EgressRefused", reason: error.message };
  if (!(error instanceof HttpError)) return { kind: "unknown", reason: `the request to ${receiver} failed` };
  if (error.code === "InvalidRequest") return { kind: "park", code: "Refused", reason: error.message };
  if (error.mayHaveArrived) return { kind: "unknown", reason: error.message };
  return { kind: "retry", reason: error.message, notBeforeMs: 0, endpointUntilMs: 0 };
}
