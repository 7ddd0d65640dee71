import { type FollowUpRequest, methodHasBody, type WebhookConfig } from "../../destination/kinds/webhook-config.ts";
import { buildTemplateContext } from "../event-document.ts";
import type { Message } from "../message.ts";
import { renderUrl } from "./render-url.ts";
import { renderTemplateBody, type WebhookBody, renderWebhookBody } from "./webhook-body.ts";
import type { RememberedValues } from "./webhook-thread.ts";

/** One of `followUp.requests`, for one message. */
export interface FollowUpContent {
  readonly request: FollowUpRequest;
  readonly message: Message;
  readonly stream: string;
  readonly remembered: RememberedValues;
}

/** @throws TemplateError if the template does not render. */
export function renderFollowUpBody(
  config: WebhookConfig,
  { request, message, stream, remembered }: FollowUpContent,
): WebhookBody {
  if (!methodHasBody(request.method)) return { contentType: null, body: "" };
  if (request.body === "") return renderWebhookBody(config, { message, stream });
  return renderTemplateBody(config, {
    source: request.body,
    context: { ...buildTemplateContext(message, stream, config), remembered },
  });
}

/** A placeholder origin that is put before a path, so that `renderUrl` can check the path. No request is sent to it. */
const placeholderOrigin = "https://receiver.invalid/";

/** @throws TemplateError as `renderUrl` does. */
export function renderFollowUpPath(config: WebhookConfig, { request, message, stream, remembered }: FollowUpContent): string {
  const context = () => ({ ...buildTemplateContext(message, stream, config), remembered });
  const path = renderUrl(config, { source: placeholderOrigin + request.path, context }).slice(placeholderOrigin.length);
  // An empty value in `{{id}}/x` would give a leading "/". The path would then replace the webhook's path (`applyFollowUpPath`).
  return request.path.startsWith("/") ? path : path.replace(/^\/+/, "");
}

/**
 * The URL of a follow-up. A path that begins with "/" replaces the path and query of the webhook's URL. Any other is appended to
 * its path, and the query stays. The host is always followed by "/" or "?", so no path can change it.
 */
export function applyFollowUpPath(url: string, path: string): string {
  if (path === "") return url;
  const [, origin = "", ownPath = "", ownQuery = ""] = /^((?:https?:\/\/)?[^/?#]*)([^?#]*)\??([^#]*)/.exec(url) ?? [];
  if (path.startsWith("/")) return origin + path;
  const [, added = "", addedQuery = ""] = /^([^?]*)\??(.*)/.exec(path) ?? [];
  const query = [ownQuery, addedQuery].filter((it) => it !== "").join("&");
  const fullPath = added === "" ? ownPath : `${ownPath.replace(/\/$/, "")}/${added}`;
  return origin + fullPath + (query === "" ? "" : `?${query}`);
}
