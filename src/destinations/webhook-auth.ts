import type { SecretReference } from "../core/notification/rule.ts";
import type { WebhookAuth } from "../core/destination/kinds/webhook-config.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import type { ValidatingSecretReader } from "../secrets/secret-reader.ts";

/** @throws UnusableSecretError, and any error from reading a Secret. */
export async function buildAuthHeaders(
  auth: WebhookAuth,
  secrets: ValidatingSecretReader,
): Promise<Readonly<Record<string, string>>> {
  switch (auth.kind) {
    case "none":
    case "body":
      return {};
    case "bearer":
      return { authorization: `Bearer ${await secrets.read(auth.secret, validateToken)}` };
    case "basic":
      return { authorization: `Basic ${await encodeBasicAuth(auth, secrets)}` };
    case "header":
      return { [auth.name.toLowerCase()]: await secrets.read(auth.secret, validateHeaderValue) };
  }
}

async function encodeBasicAuth(
  { username, password }: { username: SecretReference; password: SecretReference },
  secrets: ValidatingSecretReader,
): Promise<string> {
  const user = await secrets.readText(username);
  const passwordText = await secrets.readText(password);
  if (user === maskedSecret) return maskedSecret;
  // RFC 7617: the first colon ends the user name.
  if (user.includes(":")) throw new UnusableSecretError(username, "a colon, which is not allowed in a user name");
  const encoded = Buffer.from(`${user}:${passwordText}`).toString("base64");
  // A response can repeat the header, so the encoded form must be masked too.
  secrets.values.add(encoded);
  return encoded;
}

function validateToken(value: string, reject: (why: string) => never): string {
  const text = validateHeaderValue(value, reject);
  return text.includes(" ") ? reject("a space, which is not allowed in a token") : text;
}

function validateHeaderValue(value: string, reject: (why: string) => never): string {
  if (value === "") reject("an empty value");
  if (!/^[\x20-\x7e]+$/.test(value) || value.trim() !== value) reject("characters that are not allowed in a header");
  return value;
}
