import { z } from "zod";
import type { SecretReference } from "./secret-reference.ts";
import type { WrittenSecret } from "./written-webhook.ts";
import { secretOf } from "./secret-of.ts";

const secretReference = z.object({ namespace: z.string(), name: z.string(), key: z.string() });

/** The stored form of an account. After the Notification is gone, the same account can still close its pending marks. */
export const storedAccount = z.object({
  apiUrl: z.string(),
  ca: secretReference.exactOptional(),
  credentials: z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("token"), token: secretReference }),
    z.object({ kind: z.literal("app"), appId: secretReference, privateKey: secretReference }),
  ]),
});

/** An account that is used in place of Signalman's own App or token. Secrets are only named here, and read on use. */
export interface GitHubAccount {
  /** The API's base URL, without a trailing slash; "" for Signalman's own GitHub. */
  readonly apiUrl: string;
  /** The CA certificates to trust for this API. Default: the system's. */
  readonly ca?: SecretReference;
  readonly credentials: GitHubCredentials;
}

export type GitHubCredentials =
  | { readonly kind: "token"; readonly token: SecretReference }
  | { readonly kind: "app"; readonly appId: SecretReference; readonly privateKey: SecretReference };

/** `github.auth` as it is written. */
export interface WrittenGitHubAuth {
  readonly tokenSecretRef?: WrittenSecret | undefined;
  readonly appSecretRef?: Omit<WrittenSecret, "key"> | undefined;
}

/** `github.tls` as it is written. */
export interface WrittenGitHubTls {
  readonly caSecretRef: WrittenSecret;
}

interface WrittenAccount {
  readonly auth?: WrittenGitHubAuth | undefined;
  readonly apiUrl?: string | undefined;
  readonly tls?: WrittenGitHubTls | undefined;
}

/** The account of a GitHub destination; null if it names none. `namespace` is the default for its Secrets. */
export function gitHubAccount({ auth, apiUrl = "", tls }: WrittenAccount, namespace: string): GitHubAccount | null {
  const place = {
    apiUrl: apiUrl.replace(/\/+$/, ""),
    ...(tls !== undefined && { ca: secretOf(tls.caSecretRef, namespace) }),
  };
  if (auth?.tokenSecretRef !== undefined) {
    return { ...place, credentials: { kind: "token", token: secretOf(auth.tokenSecretRef, namespace) } };
  }
  if (auth?.appSecretRef === undefined) return null;
  const { appSecretRef } = auth;
  const entry = (key: string) => secretOf({ ...appSecretRef, key }, namespace);
  return { ...place, credentials: { kind: "app", appId: entry("appId"), privateKey: entry("privateKey") } };
}

/** Identifies an account, ignoring its `ca`. The key holds the name of a Secret, never its content. */
export function accountKey({ apiUrl, credentials }: GitHubAccount): string {
  const { namespace, name, key } = credentials.kind === "token" ? credentials.token : credentials.privateKey;
  return `${apiUrl} ${credentials.kind} ${namespace}/${name}/${key}`;
}

/** True if all accounts use the same GitHub. null stands for Signalman's own account. */
export function areOnOneGitHub(accounts: readonly (GitHubAccount | null)[]): boolean {
  return new Set(accounts.map((it) => it?.apiUrl ?? "")).size <= 1;
}
