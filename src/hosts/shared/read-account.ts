import type { HostAccount, HostCredentials } from "../../core/destination/account.ts";
import { maskedSecret } from "../../secrets/masked-secret.ts";
import { parsePrivateKey } from "../../secrets/private-key.ts";
import { validateCertificates } from "../../secrets/tls-identity.ts";
import type { ValidatingSecretReader } from "../../secrets/secret-reader.ts";
import { validateToken } from "./validate-token.ts";

/** Credentials that were read and can be used. */
export type LoadedCredentials =
  | { readonly kind: "token"; readonly token: string }
  | { readonly kind: "app"; readonly appId: number; readonly privateKey: string };

/** Reads and validates all Secrets of an account. `ca` is null for the system's. Throws what `secrets` throws. */
export async function readAccount(
  { ca, credentials }: HostAccount,
  secrets: ValidatingSecretReader,
): Promise<{ readonly ca: string | null; readonly credentials: LoadedCredentials }> {
  return {
    ca: ca === undefined ? null : await secrets.read(ca, validateCertificates),
    credentials: await readCredentials(credentials, secrets),
  };
}

async function readCredentials(credentials: HostCredentials, secrets: ValidatingSecretReader): Promise<LoadedCredentials> {
  if (credentials.kind === "token") return { kind: "token", token: await secrets.read(credentials.token, validateToken) };
  const appId = await secrets.read(credentials.appId, parseAppId);
  const privateKey = await secrets.read(
    credentials.privateKey,
    (value, reject) => parsePrivateKey(value) ?? reject("no private key"),
  );
  return { kind: "app", appId: appId === maskedSecret ? 0 : appId, privateKey };
}

function parseAppId(value: string, reject: (reason: string) => never): number {
  const id = Number(value);
  return /^\d+$/.test(value) && Number.isSafeInteger(id) && id > 0 ? id : reject("no numeric App ID");
}
