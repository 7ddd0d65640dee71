import { createHmac } from "node:crypto";
import type { WebhookSigning } from "../core/destination/kinds/webhook-config.ts";
import type { ValidatingSecretReader } from "../secrets/secret-reader.ts";
import type { maskedSecret } from "../secrets/masked-secret.ts";

/** Standard Webhooks 1.0: the bytes of a signing secret. */
const signingKeyBytesMin = 24;
const signingKeyBytesMax = 64;

/** The parts of a request that the signature covers. */
interface SignedParts {
  /** `webhook-id`. */
  readonly id: string;
  /** `webhook-timestamp`. */
  readonly timestamp: string;
  readonly body: string;
}

/** Returns the value of the header `webhook-signature`. */
export type Signer = (signed: SignedParts) => string;

/**
 * Reads the secrets for the `webhook-signature` of Standard Webhooks 1.0: one HMAC-SHA256 signature per secret, separated by a
 * space. A receiver that has either secret accepts the request.
 * @throws UnusableSecretError, and any error from reading a Secret.
 */
export async function createWebhookSigner(signing: WebhookSigning, secrets: ValidatingSecretReader): Promise<Signer> {
  const keys: (Buffer | typeof maskedSecret)[] = [];
  for (const reference of [signing.current, signing.previous])
    if (reference !== null) keys.push(await secrets.read(reference, decodeSigningKey));
  // A key is a string only when a request is rendered without being sent. It is then the mask, which is shown in place of the
  // signature.
  return (signed) => keys.map((key) => `v1,${typeof key === "string" ? key : sign(signed, key)}`).join(" ");
}

function sign({ id, timestamp, body }: SignedParts, key: Buffer): string {
  return createHmac("sha256", key).update(`${id}.${timestamp}.${body}`).digest("base64");
}

/** Decodes `whsec_` plus base64. The prefix is optional, because some receivers show the secret without it. */
function decodeSigningKey(value: string, reject: (why: string) => never): Buffer {
  const text = value.replace(/^whsec_/, "");
  const key = Buffer.from(text, "base64");
  const isBase64 = /^[A-Za-z0-9+/]+={0,2}$/.test(text);
  if (isBase64 && key.length >= signingKeyBytesMin && key.length <= signingKeyBytesMax) return key;
  return reject(
    `no valid signing secret (whsec_ followed by the base64 encoding of ${signingKeyBytesMin} to ${signingKeyBytesMax} bytes)`,
  );
}
