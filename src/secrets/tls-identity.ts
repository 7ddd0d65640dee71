import { createPrivateKey, X509Certificate } from "node:crypto";
import type { SecretReference } from "../core/notification/rule.ts";
import type { WebhookTls } from "../core/destination/kinds/webhook-config.ts";
import type { ValidatingSecretReader } from "./secret-reader.ts";

/** Validated certificates and key, as PEM. */
export interface TlsIdentity {
  /** The CAs to trust instead of the system's; null for the system's. */
  readonly ca: string | null;
  readonly client: { readonly certificate: string; readonly key: string } | null;
}

/**
 * Reads and validates the trusted CA and the client's identity.
 * @throws UnusableSecretError, and any error from reading a Secret.
 */
export async function readTlsIdentity({ ca, client }: WebhookTls, secrets: ValidatingSecretReader): Promise<TlsIdentity> {
  return {
    ca: ca === null ? null : await secrets.read(ca, validateCertificates),
    client: client === null ? null : await readClientIdentity(client, secrets),
  };
}

async function readClientIdentity(
  { certificate, key }: { certificate: SecretReference; key: SecretReference },
  secrets: ValidatingSecretReader,
): Promise<NonNullable<TlsIdentity["client"]>> {
  const certificatePem = await secrets.read(certificate, validateCertificates);
  const keyPem = await secrets.read(key, (value, reject) => {
    const parsed = tryParse(() => createPrivateKey(value)) ?? reject("no unencrypted private key (PEM)");
    // `certificatePem` is not masked here: if it were, the key would be masked too, and this callback would not run.
    const isPair = new X509Certificate(certificatePem).checkPrivateKey(parsed);
    return isPair ? value : reject(`a private key that does not match the certificate under "${certificate.key}"`);
  });
  return { certificate: certificatePem, key: keyPem };
}

/** Accepts one or more concatenated PEM certificates. */
export function validateCertificates(value: string, reject: (why: string) => never): string {
  const found = value.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? [];
  const isValid = found.length > 0 && found.every((it) => tryParse(() => new X509Certificate(it)) !== null);
  return isValid ? value : reject("no certificate (PEM)");
}

/** Returns null if `read` throws. The error is dropped, because it could quote the secret. */
function tryParse<Parsed>(read: () => Parsed): Parsed | null {
  try {
    return read();
  } catch {
    return null;
  }
}
