import { limits } from "../../limits.ts";
import type { WebhookConfig } from "../../destination/kinds/webhook-config.ts";
import { truncate } from "../../text/truncate.ts";
import { isTemplate } from "../../template/is-template.ts";
import { buildTemplateContext } from "../event-document.ts";
import type { Message } from "../message.ts";
import { renderField } from "../../template/render-field.ts";

/**
 * Renders the configured headers, with names in lower case. An inserted value cannot leave its header (`encodeHeaderValue`).
 * @throws TemplateError if a template is invalid or does not render.
 */
export function renderWebhookHeaders(
  config: WebhookConfig,
  { message, stream }: { message: Message; stream: string },
): Readonly<Record<string, string>> {
  const renderValue = (value: string) => {
    if (!isTemplate(value)) return value;
    const context = buildTemplateContext(message, stream, config);
    return encodeHeaderValue(
      truncate(renderField(config, { source: value, contentType: "text/plain", context }), limits.headerValueMax),
    );
  };
  return Object.fromEntries(Object.entries(config.headers).map(([name, value]) => [name.toLowerCase(), renderValue(value)]));
}

/** Makes a text safe as a header value. All but printable ASCII is percent-encoded, so the text cannot end the line. */
export function encodeHeaderValue(text: string): string {
  return text
    .toWellFormed()
    .trim()
    .replaceAll(/[^\x20-\x7e]+/gu, encodeURIComponent);
}
