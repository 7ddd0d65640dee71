import type { HostAccount } from "../destination/account.ts";
import { isOnHost, isWebhook } from "../destination/kinds.ts";
import type { WebhookAuth, WebhookConfig } from "../destination/kinds/webhook-config.ts";
import type { Rule, SecretReference } from "../notification/rule.ts";

/** The fields of a webhook that name Secrets. */
export type WebhookSecrets = Pick<WebhookConfig, "urlSecret" | "auth" | "signing" | "tls">;

/** All that a destination reads from Secrets for one message. */
export type SecretNeed = { readonly key: string } & ({ readonly webhook: WebhookSecrets } | { readonly account: HostAccount });

/** The rule's need; null if it reads no Secret. Rules that read the same Secrets in the same way have the same `key`. */
export function getSecretNeed({ config, account }: Pick<Rule, "config" | "account">): SecretNeed | null {
  if (isOnHost(config)) return account === null ? null : { key: JSON.stringify(account), account };
  if (!isWebhook(config)) return null;
  const { urlSecret, auth, signing, tls } = config;
  const webhook = { urlSecret, auth, signing, tls };
  return listWebhookSecrets(webhook).length === 0 ? null : { key: JSON.stringify(webhook), webhook };
}

/** Each key of each Secret that the need reads. */
export function listNeededSecrets(need: SecretNeed): readonly SecretReference[] {
  if ("webhook" in need) return listWebhookSecrets(need.webhook);
  const { credentials, ca } = need.account;
  const own = credentials.kind === "token" ? [credentials.token] : [credentials.appId, credentials.privateKey];
  return ca === undefined ? own : [...own, ca];
}

function listWebhookSecrets({ urlSecret, auth, signing, tls }: WebhookSecrets): readonly SecretReference[] {
  const ofTls = [tls?.ca, tls?.client?.certificate, tls?.client?.key];
  return [urlSecret, ...listAuthSecrets(auth), signing?.current, signing?.previous, ...ofTls].flatMap((it) => it ?? []);
}

function listAuthSecrets(auth: WebhookAuth): readonly SecretReference[] {
  if (auth.kind === "none") return [];
  return auth.kind === "basic" ? [auth.username, auth.password] : [auth.secret];
}
