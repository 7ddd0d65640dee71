import { createPrivateKey, X509Certificate } from "node:crypto";
import type { SecretReference } from "../core/notification/rule.ts";
import type { WebhookTls } from "../core/destination/kinds/webhook-config.ts";
import type { UsableSecrets } from "./usable-secrets.ts";

/** Validated certificates and key, as PEM. */
export interface TlsIdentity {
  /** The CAs to trust instead of the system's; null for the system's. */
  readonly ca: string | null;
  readonly client: { readonly certificate: string; readonly key: string } | null;
}

/** Reads and checks the trusted CA and the client's identity. @throws UnusableSecretError, and any error of `io.secret`. */
export async function tlsIdentity({ ca, client }: WebhookTls, secrets: UsableSecrets): Promise<TlsIdentity> {
  return {
    ca: ca === null ? null : await secrets.read(ca, certificates),
    client: client === null ? null : await clientIdentity(client, secrets),
  };
}

async function clientIdentity(
  { certificate, key }: { certificate: SecretReference; key: SecretReference },
  secrets: UsableSecrets,
): Promise<NonNullable<TlsIdentity["client"]>> {
  const shown = await secrets.read(certificate, certificates);
  const secret = await secrets.read(key, (value, refuse) => {
    const parsed = parse(() => createPrivateKey(value)) ?? refuse("no unencrypted private key (PEM)");
    // `shown` is not masked here: if it were, the key would be masked too, and this callback would not run.
    const isPair = new X509Certificate(shown).checkPrivateKey(parsed);
    return isPair ? value : refuse(`a private key that does not match the certificate under "${certificate.key}"`);
  });
  return { certificate: shown, key: secret };
}

/** One certificate or more, one after the other. */
export function certificates(value: string, refuse: (why: string) => never): string {
  const found = value.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? [];
  const isRead = found.length > 0 && found.every((it) => parse(() => new X509Certificate(it)) !== null);
  return isRead ? value : refuse("no certificate (PEM)");
}

/** Returns null if `read` throws. The error is dropped, because it could quote the secret. */
function parse<Parsed>(read: () => Parsed): Parsed | null {
  try {
    return read();
  } catch {
    return null;
  }
}
