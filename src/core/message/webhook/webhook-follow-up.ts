import { type FollowUpRequest, hasBody, type WebhookConfig } from "../../destination/kinds/webhook-config.ts";
import { templateContext } from "../event-document.ts";
import type { Message } from "../message.ts";
import { renderUrl } from "./render-url.ts";
import { templateBody, type WebhookBody, webhookBody } from "./webhook-body.ts";
import type { Remembered } from "./webhook-thread.ts";

/** One of `followUp.requests`, for one message. */
export interface FollowUpContent {
  readonly request: FollowUpRequest;
  readonly message: Message;
  readonly stream: string;
  readonly remembered: Remembered;
}

/** @throws TemplateError if the template does not render. */
export function followUpBody(config: WebhookConfig, { request, message, stream, remembered }: FollowUpContent): WebhookBody {
  if (!hasBody(request.method)) return { contentType: null, body: "" };
  if (request.body === "") return webhookBody(config, { message, stream });
  return templateBody(config, { source: request.body, context: { ...templateContext(message, stream, config), remembered } });
}

/** A placeholder origin that is put before a path, so that `renderUrl` can check the path. No request is sent to it. */
const anyOrigin = "https://receiver.invalid/";

/** @throws TemplateError as `renderUrl` does. */
export function followUpPath(config: WebhookConfig, { request, message, stream, remembered }: FollowUpContent): string {
  const context = () => ({ ...templateContext(message, stream, config), remembered });
  const path = renderUrl(config, { source: anyOrigin + request.path, context }).slice(anyOrigin.length);
  // An empty value in `{{id}}/x` would give a leading "/". The path would then replace the webhook's path (`withPath`).
  return request.path.startsWith("/") ? path : path.replace(/^\/+/, "");
}

/**
 * The URL of a follow-up. A path that begins with "/" replaces the path and query of the webhook's URL. Any other is appended to
 * its path, and the query stays. The host is always followed by "/" or "?", so no path can change it.
 */
export function withPath(url: string, path: string): string {
  if (path === "") return url;
  const [, origin = "", ownPath = "", ownQuery = ""] = /^((?:https?:\/\/)?[^/?#]*)([^?#]*)\??([^#]*)/.exec(url) ?? [];
  if (path.startsWith("/")) return origin + path;
  const [, added = "", addedQuery = ""] = /^([^?]*)\??(.*)/.exec(path) ?? [];
  const query = [ownQuery, addedQuery].filter((it) => it !== "").join("&");
  return `${origin}${added === "" ? ownPath : `${ownPath.replace(/\/$/, "")}/${added}`}${query === "" ? "" : `?${query}`}`;
}
