import type { HostAccount, HostCredentials } from "../../core/destination/account.ts";
import { maskedSecret } from "../../secrets/masked-secret.ts";
import { privateKeyOf } from "../../secrets/private-key.ts";
import { certificates } from "../../secrets/tls-identity.ts";
import type { UsableSecrets } from "../../secrets/usable-secrets.ts";
import { usableToken } from "./usable-token.ts";

/** Credentials that were read and can be used. */
export type ReadCredentials =
  | { readonly kind: "token"; readonly token: string }
  | { readonly kind: "app"; readonly appId: number; readonly privateKey: string };

/** Reads and validates all Secrets of an account. `ca` is null for the system's. Throws what `secrets` throws. */
export async function readAccount(
  { ca, credentials }: HostAccount,
  secrets: UsableSecrets,
): Promise<{ readonly ca: string | null; readonly credentials: ReadCredentials }> {
  return {
    ca: ca === undefined ? null : await secrets.read(ca, certificates),
    credentials: await readCredentials(credentials, secrets),
  };
}

async function readCredentials(credentials: HostCredentials, secrets: UsableSecrets): Promise<ReadCredentials> {
  if (credentials.kind === "token") return { kind: "token", token: await secrets.read(credentials.token, usableToken) };
  const appId = await secrets.read(credentials.appId, appIdOf);
  const privateKey = await secrets.read(
    credentials.privateKey,
    (value, refuse) => privateKeyOf(value) ?? refuse("no private key"),
  );
  return { kind: "app", appId: appId === maskedSecret ? 0 : appId, privateKey };
}

function appIdOf(value: string, refuse: (why: string) => never): number {
  const id = Number(value);
  return /^\d+$/.test(value) && Number.isSafeInteger(id) && id > 0 ? id : refuse("no numeric App ID");
}
