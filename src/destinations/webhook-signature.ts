import { createHmac } from "node:crypto";
import type { WebhookSigning } from "../core/destination/kinds/webhook-config.ts";
import type { UsableSecrets } from "../secrets/usable-secrets.ts";

/** Standard Webhooks 1.0: the bytes of a signing secret. */
const signingKeyBytesMin = 24;
const signingKeyBytesMax = 64;

/** The parts of a request that the signature covers. */
interface Signed {
  /** `webhook-id`. */
  readonly id: string;
  /** `webhook-timestamp`. */
  readonly timestamp: string;
  readonly body: string;
}

/**
 * The `webhook-signature` of Standard Webhooks 1.0: one HMAC-SHA256 signature per secret, separated by a space. A receiver that
 * knows either secret accepts the request.
 *
 * @throws UnusableSecretError, and the errors of `io.secret`.
 */
export async function webhookSignature(signing: WebhookSigning, secrets: UsableSecrets, signed: Signed): Promise<string> {
  const signatures: string[] = [];
  for (const reference of [signing.current, signing.previous]) {
    if (reference === null) continue;
    const signature = await secrets.read(reference, (value, refuse) => sign(signed, keyOf(value, refuse)));
    signatures.push(`v1,${signature}`);
  }
  return signatures.join(" ");
}

function sign({ id, timestamp, body }: Signed, key: Buffer): string {
  return createHmac("sha256", key).update(`${id}.${timestamp}.${body}`).digest("base64");
}

/** Decodes `whsec_` plus base64. The prefix is optional, because some receivers show the secret without it. */
function keyOf(value: string, refuse: (why: string) => never): Buffer {
  const text = value.replace(/^whsec_/, "");
  const key = Buffer.from(text, "base64");
  const isBase64 = /^[A-Za-z0-9+/]+={0,2}$/.test(text);
  if (isBase64 && key.length >= signingKeyBytesMin && key.length <= signingKeyBytesMax) return key;
  return refuse(`no signing secret (whsec_ and the base64 of ${signingKeyBytesMin} to ${signingKeyBytesMax} bytes)`);
}
