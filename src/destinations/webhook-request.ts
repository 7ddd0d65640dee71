import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { WebhookMethod } from "../core/destination/kinds/webhook-config.ts";
import { shortHash } from "../core/fleet/short-hash.ts";
import { limits } from "../core/limits.ts";
import { streamName } from "../core/message/stream-name.ts";
import { type WebhookBody, withField } from "../core/message/webhook/webhook-body.ts";
import { withPath } from "../core/message/webhook/webhook-follow-up.ts";
import { headerText, webhookHeaders } from "../core/message/webhook/webhook-headers.ts";
import { webhookUrl, withQuery } from "../core/message/webhook/webhook-url.ts";
import type { WebhookConfig } from "../core/notification/rule.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { EgressRefusedError } from "../http/egress.ts";
import { HttpError } from "../http/http-error.ts";
import type { HttpRequest, HttpResponse } from "../http/request.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import { UsableSecrets } from "../secrets/usable-secrets.ts";
import type { Attempt, DestinationIo } from "./destination.ts";
import { answerOutcome, refusalIn } from "./webhook-answer.ts";
import { webhookOutcome } from "./webhook-outcome.ts";
import { readWebhookSecrets } from "./webhook-secrets.ts";

/** One try to deliver a message, in one request or several. */
export interface WebhookTry {
  readonly attempt: Attempt<WebhookConfig>;
  readonly io: DestinationIo;
  readonly signal: AbortSignal;
}

/** All in which the requests of one message differ. */
export interface RequestParts {
  /** `webhook-id`. */
  readonly id: string;
  readonly method: WebhookMethod;
  /** See `withPath`; "" for the webhook's own URL. */
  readonly path: string;
  readonly content: WebhookBody;
}

export interface Exchanged {
  readonly outcome: Outcome;
  /** null if none came. */
  readonly response: HttpResponse | null;
  /** All secrets used in the request. The response may repeat them. */
  readonly secrets: ReadonlySet<string>;
}

/** Makes one request, sends it and judges its answer. `render` may throw a FieldError; no Secret is read then. */
export async function exchange({ attempt, io, signal }: WebhookTry, render: () => RequestParts): Promise<Exchanged> {
  const usable = new UsableSecrets(io, signal);
  const secrets = usable.values;
  let request: HttpRequest;
  try {
    request = await webhookRequest(attempt, render(), { secrets: usable, now: io.now() });
  } catch (error) {
    return { outcome: unsent(error), response: null, secrets };
  }
  const { receiver } = request;
  const { pager, secretsHash: expectedHash } = attempt.rule;
  const secretsHash = pager === undefined || secrets.size === 0 ? undefined : shortHash(JSON.stringify([...secrets].sort()));
  if (expectedHash !== undefined && expectedHash !== secretsHash) {
    const remark = `its Secret has changed, so the alert at the previous receiver (${receiver}) was not resolved. Resolve that alert manually`;
    return { outcome: { kind: "delivered", remark }, response: null, secrets };
  }
  try {
    const response = await io.http(request, signal);
    const quoted = attempt.message.isTrial === true ? refusalIn(response, secrets) : "";
    const outcome = webhookOutcome(response, { receiver, now: io.now(), quoted });
    if (outcome.kind !== "delivered") return { outcome, response, secrets };
    const judged = answerOutcome(attempt.config, response, { receiver, secrets, now: io.now() });
    return { outcome: judged.kind === "delivered" && secretsHash ? { ...judged, secretsHash } : judged, response, secrets };
  } catch (error) {
    return { outcome: unanswered(error, receiver), response: null, secrets };
  }
}

/** @throws FieldError, SecretMissingError or UnusableSecretError; whatever else `io.secret` throws. */
async function webhookRequest(
  attempt: Attempt<WebhookConfig>,
  { id, method, path, content }: RequestParts,
  { secrets, now }: { secrets: UsableSecrets; now: number },
): Promise<HttpRequest> {
  const { config, message, stream } = attempt;
  // Templates first: if one fails, no Secret is read.
  const headers = made("headers", () => webhookHeaders(config, attempt));
  const written = made("url", () => webhookUrl(config, attempt));
  const { contentType } = content;
  const { url, headers: authorization, bodyField, sign, tls } = await readWebhookSecrets(config, secrets);
  const body = withBodyAuth(content, config, bodyField);
  const timestamp = String(Math.floor(now / 1_000));
  return {
    method,
    url: withPath(withQuery(url ?? written, config), path),
    receiver: receiverOf(config),
    headers: {
      "user-agent": "signalman",
      ...headers,
      ...(contentType !== null && { "content-type": contentType }),
      ...authorization,
      "webhook-id": id,
      "webhook-timestamp": timestamp,
      ...(sign !== null && { "webhook-signature": sign({ id, timestamp, body }) }),
      "signalman-stream": headerText(streamName(message, stream)),
      "signalman-sequence": String(message.sequence),
    },
    body,
    ...(tls !== null && { tls }),
    ...(attempt.rule.owner !== undefined && { owner: attempt.rule.owner }),
    timeoutMs: config.timeoutMs,
  };
}

function withBodyAuth(content: WebhookBody, { auth }: WebhookConfig, value: string | null): string {
  if (auth.kind !== "body" || value === null) return content.body;
  const body = withField(content, { name: auth.field, value });
  if (body !== null) return body;
  throw new FieldError(
    `webhook.auth.body cannot add "${auth.field}". Make webhook.body a JSON object or a form without that field.`,
  );
}

/**
 * The receiver's name in error messages: only the host, because paths are often secret. A URL from a Secret is not shown at all.
 */
export function receiverOf({ url, urlSecret }: WebhookConfig): string {
  if (urlSecret !== null) return `the URL in Secret ${urlSecret.namespace}/${urlSecret.name}`;
  return /^https?:\/\/([^/?#]+)/.exec(url)?.[1] ?? "the receiver";
}

/** A template error, with the field that holds the template. */
class FieldError extends Error {
  override readonly name = "FieldError";
}

/** Renders the template of `field`. @throws FieldError if that fails. */
export function made<Made>(field: string, make: () => Made): Made {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new FieldError(`The template in webhook.${field} failed at ${error.message}`, { cause: error });
  }
}

/** The outcome for an error that happened before the request was sent. */
function unsent(error: unknown): Outcome {
  if (error instanceof FieldError) return { kind: "park", code: "TemplateFailed", reason: error.message };
  if (error instanceof SecretMissingError || error instanceof UnusableSecretError) {
    return { kind: "park", code: "SecretMissing", reason: error.message };
  }
  const reason = error instanceof Error ? error.message.slice(0, limits.conditionMessageMax) : "a Secret could not be read";
  return { kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0, endpoint: "unasked" };
}

function unanswered(error: unknown, receiver: string): Outcome {
  if (error instanceof EgressRefusedError) return { kind: "park", code: "EgressRefused", reason: error.message };
  if (!(error instanceof HttpError)) return { kind: "unknown", reason: `the request to ${receiver} failed` };
  if (error.code === "InvalidRequest") return { kind: "park", code: "Refused", reason: error.message };
  if (error.mayHaveArrived) return { kind: "unknown", reason: error.message };
  return { kind: "retry", reason: error.message, notBeforeMs: 0, endpointUntilMs: 0 };
}
