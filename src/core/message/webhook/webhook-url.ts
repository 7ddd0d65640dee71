import type { WebhookConfig } from "../../destination/kinds/webhook-config.ts";
import { buildTemplateContext } from "../event-document.ts";
import type { Message } from "../message.ts";
import { renderUrl } from "./render-url.ts";

/**
 * Renders the `url` of a webhook that does not use `urlSecret`.
 *
 * @throws TemplateError as `renderUrl` does.
 */
export function renderWebhookUrl(config: WebhookConfig, { message, stream }: { message: Message; stream: string }): string {
  return renderUrl(config, { source: config.url, context: () => buildTemplateContext(message, stream, config) });
}

/** Sets the parameters of `webhook.query`. The rest of the URL is unchanged, because it may contain a signature. */
export function setQueryParams(url: string, { query }: Pick<WebhookConfig, "query">): string {
  if (query === undefined) return url;
  const [, base = "", ownQuery = ""] = /^([^?#]*)\??([^#]*)/.exec(url) ?? [];
  const kept = ownQuery.split("&").filter((it) => it !== "" && !Object.hasOwn(query, it.split("=", 1)[0] ?? ""));
  const all = [...kept, ...Object.entries(query).map(([name, value]) => `${name}=${value}`)];
  return all.length === 0 ? base : `${base}?${all.join("&")}`;
}
