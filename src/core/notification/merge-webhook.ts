import type { WrittenWebhook } from "./written-webhook.ts";

/**
 * Overrides a webhook with the lower level's fields. An override that changes the address (`url`, `urlSecretRef`) does not
 * inherit auth, headers, signing or tls. Otherwise a tenant could have the platform's token sent to the tenant's own server.
 */
export function mergeWebhook(upper: WrittenWebhook, lower: WrittenWebhook | undefined): WrittenWebhook {
  if (lower === undefined) return upper;
  const changes = Object.fromEntries(Object.entries(lower).filter(([, value]) => value !== undefined)) as WrittenWebhook;
  if (!isMoved(upper, lower)) return { ...upper, ...changes };
  const { url: _url, urlSecretRef: _secret, auth: _auth, headers: _headers, signing: _signing, tls: _tls, ...harmless } = upper;
  return { ...harmless, ...changes };
}

/** Any `urlSecretRef` in the override counts as a new address, because the author of the override chose that Secret. */
function isMoved(upper: WrittenWebhook, { url, urlSecretRef }: WrittenWebhook): boolean {
  return urlSecretRef !== undefined || (url !== undefined && url !== upper.url);
}
