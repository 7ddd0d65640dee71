import { isSameValue } from "../../fleet/same-record.ts";
import type { WebhookSpec } from "../schema/webhook-schema.ts";
import { applyPreset } from "../schema/apply-preset.ts";

/**
 * Overrides a webhook with the lower level's fields. An override that changes the address (`url`, `urlSecretRef`) does not
 * inherit auth, headers, signing or tls. Otherwise a tenant could have the platform's token sent to the tenant's own server. An
 * override that changes the body does not inherit `auth.body`: that key is meant for the platform's own text. Changed follow-ups
 * or another `query` can reach other resources on the same host, so such an override inherits no credentials either, nor a URL
 * from a Secret.
 */
export function mergeWebhook(upper: WebhookSpec, lower: WebhookSpec | undefined): WebhookSpec {
  if (lower === undefined) return upper;
  const changes = Object.fromEntries(Object.entries(lower).filter(([, value]) => value !== undefined)) as WebhookSpec;
  const { url, urlSecretRef: _secret, auth: _auth, headers: _headers, signing: _signing, tls: _tls, ...nonSecret } = upper;
  // An override that repeats a value of the preset changes nothing.
  const effective = applyPreset(upper);
  if (changesAddress(effective, lower)) return { ...nonSecret, ...changes };
  if (canReachOtherPaths(effective, lower)) return { ...nonSecret, ...(url !== undefined && { url }), ...changes };
  return { ...(changesBody(effective, lower) ? stripBodyAuth(upper) : upper), ...changes };
}

function canReachOtherPaths(upper: WebhookSpec, lower: WebhookSpec): boolean {
  return (["remember", "followUp", "query"] as const).some((it) => lower[it] !== undefined && !isSameValue(lower[it], upper[it]));
}

/** Any `urlSecretRef` in the override counts as a new address, because the author of the override chose that Secret. */
function changesAddress(upper: WebhookSpec, { url, urlSecretRef }: WebhookSpec): boolean {
  return urlSecretRef !== undefined || (url !== undefined && url !== upper.url);
}

function changesBody(upper: WebhookSpec, lower: WebhookSpec): boolean {
  return (["body", "format", "contentType", "channel"] as const).some((it) => lower[it] !== undefined && lower[it] !== upper[it]);
}

function stripBodyAuth(webhook: WebhookSpec): WebhookSpec {
  const { auth, ...others } = webhook;
  return auth?.body === undefined ? webhook : others;
}
