import { z } from "zod";
import { toSecretReference, type SecretReference } from "../fields/secret-reference.ts";
import { type HostUrls, addSshHost } from "./host.ts";
import { type HostName, hostNames, hosts } from "./hosts.ts";
import { findConfiguredHost, type HostSpecs } from "./host-spec.ts";

const secretReference = z.object({ namespace: z.string(), name: z.string(), key: z.string() });

/** The stored form of an account. After the Notification is gone, the same account can still close its pending marks. */
export const storedAccount = z.object({
  /** Absent for the kind of host on which Signalman has its own account. Read it with `getAccountHostName`. */
  host: z.enum(hostNames).exactOptional(),
  /** The configured address, without a trailing slash; "" for the server of Signalman's own account. */
  apiUrl: z.string(),
  /** Set if a tenant chose `apiUrl`. */
  isTenantUrl: z.literal(true).exactOptional(),
  sshHost: z.string().exactOptional(),
  /** The CA certificates to trust for this API. Default: the system's. */
  ca: secretReference.exactOptional(),
  credentials: z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("token"), token: secretReference }),
    z.object({ kind: z.literal("app"), appId: secretReference, privateKey: secretReference }),
  ]),
});

/**
 * An account that a Notification configures. null stands for Signalman's own. Secrets are only referenced here, and are read on
 * use.
 */
export type HostAccount = Readonly<z.output<typeof storedAccount>>;
export type HostCredentials = HostAccount["credentials"];

/** True if Signalman's own account is on the server with this host's repositories. False without a GitHub App or token. */
export type IsOwnHost = (host: string) => boolean;

/** The account of a destination; null if it configures none. `namespace` is the default for its Secrets. */
export function buildHostAccount(destination: HostSpecs, namespace: string): HostAccount | null {
  const host = findConfiguredHost(destination);
  if (host === null) return null;
  const { auth: { tokenSecretRef, appSecretRef } = {}, apiUrl = "", sshHost, tls } = host.spec;
  const server = {
    ...(!hosts[host.name].hasOwnAccount && { host: host.name }),
    apiUrl: apiUrl.replace(/\/+$/, ""),
    ...(sshHost !== undefined && { sshHost }),
    ...(tls !== undefined && { ca: toSecretReference(tls.caSecretRef, namespace) }),
  };
  if (tokenSecretRef !== undefined)
    return { ...server, credentials: { kind: "token", token: toSecretReference(tokenSecretRef, namespace) } };
  if (appSecretRef === undefined) return null;
  const entry = (key: string) => toSecretReference({ ...appSecretRef, key }, namespace);
  return { ...server, credentials: { kind: "app", appId: entry("appId"), privateKey: entry("privateKey") } };
}

export function getAccountHostName(account: HostAccount | null): HostName {
  return account?.host ?? "github";
}

/** The name of the account's host in messages. */
export function getHostTitle(account: HostAccount | null): string {
  return hosts[getAccountHostName(account)].title;
}

/** The account's server; null if it is the one in Signalman's settings. */
export function getAccountUrls(account: HostAccount | null): HostUrls | null {
  if (account === null || account.apiUrl === "") return null;
  return addSshHost(hosts[getAccountHostName(account)].getUrls(account.apiUrl), account.sshHost);
}

export function getAccountSecret({ credentials }: HostAccount): SecretReference {
  return credentials.kind === "token" ? credentials.token : credentials.privateKey;
}

/** Identifies an account, ignoring its `ca`. The key holds the name of a Secret, never its content. */
export function getAccountKey(account: HostAccount): string {
  const { host, apiUrl, sshHost, credentials } = account;
  const { namespace, name, key } = getAccountSecret(account);
  return [host, apiUrl, sshHost, credentials.kind, `${namespace}/${name}/${key}`].filter((it) => it !== undefined).join(" ");
}

/** True if all accounts use the same server. */
export function areOnOneHost(accounts: readonly (HostAccount | null)[]): boolean {
  return new Set(accounts.map((it) => `${getAccountHostName(it)} ${getAccountUrls(it)?.apiUrl ?? ""}`)).size <= 1;
}
