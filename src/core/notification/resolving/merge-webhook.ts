import { isSameValue } from "../../fleet/same-record.ts";
import type { WrittenWebhook } from "../schema/webhook-schema.ts";
import { withPreset } from "../schema/with-preset.ts";

/**
 * Overrides a webhook with the lower level's fields. An override that changes the address (`url`, `urlSecretRef`) does not
 * inherit auth, headers, signing or tls. Otherwise a tenant could have the platform's token sent to the tenant's own server. An
 * override that changes the body does not inherit `auth.body`: that key is given for the platform's own text. Changed follow-ups
 * or another `query` can reach other places on the same host, so such an override inherits no credentials either, nor a URL from a Secret.
 */
export function mergeWebhook(upper: WrittenWebhook, lower: WrittenWebhook | undefined): WrittenWebhook {
  if (lower === undefined) return upper;
  const changes = Object.fromEntries(Object.entries(lower).filter(([, value]) => value !== undefined)) as WrittenWebhook;
  const { url, urlSecretRef: _secret, auth: _auth, headers: _headers, signing: _signing, tls: _tls, ...harmless } = upper;
  // An override that repeats a value of the preset changes nothing.
  const inForce = withPreset(upper);
  if (isMoved(inForce, lower)) return { ...harmless, ...changes };
  if (reachesElsewhere(inForce, lower)) return { ...harmless, ...(url !== undefined && { url }), ...changes };
  return { ...(isRewritten(inForce, lower) ? withoutBodyAuth(upper) : upper), ...changes };
}

function reachesElsewhere(upper: WrittenWebhook, lower: WrittenWebhook): boolean {
  return (["remember", "followUp", "query"] as const).some((it) => lower[it] !== undefined && !isSameValue(lower[it], upper[it]));
}

/** Any `urlSecretRef` in the override counts as a new address, because the author of the override chose that Secret. */
function isMoved(upper: WrittenWebhook, { url, urlSecretRef }: WrittenWebhook): boolean {
  return urlSecretRef !== undefined || (url !== undefined && url !== upper.url);
}

function isRewritten(upper: WrittenWebhook, lower: WrittenWebhook): boolean {
  return (["body", "format", "contentType", "channel"] as const).some((it) => lower[it] !== undefined && lower[it] !== upper[it]);
}

function withoutBodyAuth(webhook: WrittenWebhook): WrittenWebhook {
  const { auth, ...others } = webhook;
  return auth?.body === undefined ? webhook : others;
}
