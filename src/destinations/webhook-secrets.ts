import { limits } from "../core/limits.ts";
import type { SecretReference } from "../core/notification/rule.ts";
import type { WebhookSecrets } from "../core/state/secret-needs.ts";
import { type TlsIdentity, readTlsIdentity } from "../secrets/tls-identity.ts";
import type { ValidatingSecretReader } from "../secrets/secret-reader.ts";
import { buildAuthHeaders } from "./webhook-auth.ts";
import { type Signer, createWebhookSigner } from "./webhook-signature.ts";

/** What a webhook's request takes from Secrets. A field is null if the webhook has no such Secret. */
export interface WebhookSecretValues {
  readonly url: string | null;
  readonly headers: Readonly<Record<string, string>>;
  /** The value of `auth.body`. */
  readonly bodyField: string | null;
  readonly sign: Signer | null;
  readonly tls: TlsIdentity | null;
}

/**
 * Reads and validates all Secrets of a webhook. Of several errors, the first in a fixed order is thrown, so that a condition does
 * not depend on the order of the responses.
 * @throws UnusableSecretError, and any error from reading a Secret.
 */
export async function readWebhookSecrets(
  { urlSecret, auth, signing, tls }: WebhookSecrets,
  secrets: ValidatingSecretReader,
): Promise<WebhookSecretValues> {
  const [url, headers, bodyField, sign, identity] = await Promise.allSettled([
    urlSecret === null ? null : secrets.read(urlSecret, validateUrl, { isTrimmed: true }),
    buildAuthHeaders(auth, secrets),
    auth.kind === "body" ? readBodyField(auth.secret, secrets) : null,
    signing === null ? null : createWebhookSigner(signing, secrets),
    tls === null ? null : readTlsIdentity(tls, secrets),
  ]);
  return {
    url: unwrapSettled(url),
    headers: unwrapSettled(headers),
    bodyField: unwrapSettled(bodyField),
    sign: unwrapSettled(sign),
    tls: unwrapSettled(identity),
  };
}

function unwrapSettled<Value>(result: PromiseSettledResult<Value>): Value {
  if (result.status === "rejected") throw result.reason;
  return result.value;
}

function readBodyField(reference: SecretReference, secrets: ValidatingSecretReader): Promise<string> {
  return secrets.read(reference, (text, reject) => text || reject("an empty value"));
}

function validateUrl(value: string, reject: (why: string) => never): string {
  if (/^["'“‘]/.test(value)) return reject("a quotation mark before its URL");
  const url = URL.parse(value);
  if (url === null || !/^https?:\/\/[^/?#]/.test(value) || value.length > limits.urlMax) return reject("no http or https URL");
  if (url.username !== "" || url.password !== "")
    return reject("a URL with a user name or password in it, which belongs in auth.basic");
  return value;
}
