import { limits } from "../core/limits.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import type { WebhookSecrets } from "../core/state/secret-needs.ts";
import { type TlsIdentity, tlsIdentity } from "../secrets/tls-identity.ts";
import type { UsableSecrets } from "../secrets/usable-secrets.ts";
import { authHeaders } from "./webhook-auth.ts";
import { type Signer, webhookSigner } from "./webhook-signature.ts";

/** What a webhook's request takes from Secrets. A field is null if the webhook has no such Secret. */
export interface ReadSecrets {
  readonly url: string | null;
  readonly headers: Readonly<Record<string, string>>;
  /** The value of `auth.body`. */
  readonly bodyField: string | null;
  readonly sign: Signer | null;
  readonly tls: TlsIdentity | null;
}

/**
 * Reads and validates all Secrets of a webhook. Of several errors, the first in a fixed order is thrown, so that a condition does
 * not change with the order of the answers.
 *
 * @throws UnusableSecretError, and the errors of `io.secret`.
 */
export async function readWebhookSecrets(
  { urlSecret, auth, signing, tls }: WebhookSecrets,
  secrets: UsableSecrets,
): Promise<ReadSecrets> {
  const [url, headers, bodyField, sign, identity] = await Promise.allSettled([
    urlSecret === null ? null : secrets.read(urlSecret, usableUrl, { isTrimmed: true }),
    authHeaders(auth, secrets),
    auth.kind === "body" ? readBodyField(auth.secret, secrets) : null,
    signing === null ? null : webhookSigner(signing, secrets),
    tls === null ? null : tlsIdentity(tls, secrets),
  ]);
  return {
    url: valueOf(url),
    headers: valueOf(headers),
    bodyField: valueOf(bodyField),
    sign: valueOf(sign),
    tls: valueOf(identity),
  };
}

function valueOf<Value>(result: PromiseSettledResult<Value>): Value {
  if (result.status === "rejected") throw result.reason;
  return result.value;
}

function readBodyField(reference: SecretReference, secrets: UsableSecrets): Promise<string> {
  return secrets.read(reference, (text, refuse) => text || refuse("an empty value"));
}

function usableUrl(value: string, refuse: (why: string) => never): string {
  if (/^["'“‘]/.test(value)) return refuse("a quotation mark before its URL");
  const url = URL.parse(value);
  if (url === null || !/^https?:\/\/[^/?#]/.test(value) || value.length > limits.urlMax) return refuse("no http or https URL");
  if (url.username !== "" || url.password !== "")
    return refuse("a URL with a user name or password in it, which belongs in auth.basic");
  return value;
}
