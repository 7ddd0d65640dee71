import { serializeCloudEvent } from "./cloud-event.ts";
import { serializeEvent, buildTemplateContext } from "../event-document.ts";
import type { Message } from "../message.ts";
import type { CommitState } from "../status/status-description.ts";
import { renderField } from "../../template/render-field.ts";
import { methodHasBody, type WebhookConfig } from "../../destination/kinds/webhook-config.ts";

/** For a request without a body, `contentType` is null and `body` is "". */
export interface WebhookBody {
  readonly contentType: string | null;
  readonly body: string;
}

/**
 * The body of a webhook: a pure function of its configuration and the message, so that every attempt sends the same bytes.
 *
 * @throws TemplateError if the template is wrong or does not render.
 */
export function renderWebhookBody(
  config: WebhookConfig,
  { message, stream, status }: { message: Message; stream: string; status?: CommitState },
): WebhookBody {
  if (!methodHasBody(config.method)) return { contentType: null, body: "" };
  switch (config.format) {
    case "event":
      return { contentType: "application/json", body: serializeEvent(message, stream) };
    case "cloudevents":
      return { contentType: "application/cloudevents+json; charset=utf-8", body: serializeCloudEvent(message, stream) };
    case "template":
      return renderTemplateBody(config, {
        source: config.body,
        context: { ...buildTemplateContext(message, stream, config), ...(status && { status }) },
      });
  }
}

/** @throws TemplateError if the template is wrong or does not render. */
export function renderTemplateBody(config: WebhookConfig, { source, context }: { source: string; context: object }): WebhookBody {
  const { contentType } = config;
  // JSON needs no charset: it is UTF-8 by definition.
  const sentType = contentType === "text/plain" ? "text/plain; charset=utf-8" : contentType;
  return { contentType: sentType, body: renderField(config, { source, contentType, context }) };
}

/**
 * Adds a top-level field to a rendered body, so that no template ever sees its value. The rest is unchanged, because parsing and
 * serializing it again would round large numbers. null if the body is not a form or JSON object, or already has that field.
 */
export function addBodyField(
  { contentType, body }: WebhookBody,
  { name, value }: { name: string; value: string },
): string | null {
  if (contentType === "application/x-www-form-urlencoded") {
    return new URLSearchParams(body).has(name) ? null : `${name}=${encodeURIComponent(value)}&${body}`;
  }
  const text = body.trimStart();
  if (contentType?.includes("json") !== true || !text.startsWith("{")) return null;
  const names = Object.keys(JSON.parse(text) as object);
  if (names.includes(name)) return null;
  return `{${JSON.stringify(name)}:${JSON.stringify(value)}${names.length > 0 ? "," : ""}${text.slice(1)}`;
}
