import { isTemplate } from "../template/is-template.ts";
import type { HostAccount } from "./account.ts";
import { type DestinationConfig, isWebhook } from "./kinds.ts";
import type { WebhookConfig } from "./kinds/webhook-config.ts";

/** What decides, besides the address, whether a request may be sent (src/http/egress.ts). */
export interface EgressUse {
  /** True if a tenant chose the URL. */
  readonly isTenantUrl: boolean;
  readonly hasCredentials: boolean;
}

/** The part of a `Rule` that decides where it sends. */
interface SendingRule {
  readonly config: DestinationConfig;
  readonly account: HostAccount | null;
  readonly isTenantUrl?: true;
}

/** Where a rule sends its requests. */
export interface RuleEgress {
  /** null if it is in the webhook's `urlSecret`. The scheme and the host are never a template. */
  readonly url: string | null;
  readonly use: EgressUse;
}

/** null for a history, and for a destination on the git host in Signalman's settings. */
export function getRuleEgress(rule: SendingRule): RuleEgress | null {
  const { config, account } = rule;
  if (isWebhook(config)) return { url: config.urlSecret === null ? config.url : null, use: getWebhookEgressUse(config, rule) };
  if (account === null || account.apiUrl === "") return null;
  return { url: account.apiUrl, use: getAccountEgressUse(account) };
}

export function getAccountEgressUse({ isTenantUrl }: Pick<HostAccount, "isTenantUrl">): EgressUse {
  return { isTenantUrl: isTenantUrl === true, hasCredentials: true };
}

export function getWebhookEgressUse(config: WebhookConfig, { isTenantUrl }: Omit<SendingRule, "config">): EgressUse {
  // `signing` does not count, because its secret is never sent.
  const hasCredentials = config.auth.kind !== "none" || config.urlSecret !== null || hasInlineCredential(config);
  return { isTenantUrl: isTenantUrl === true, hasCredentials };
}

/** `X-Api-Key`, `access_token`, `sig` or Azure's `code`, but not `X-Author`. */
const credentialName =
  /(?:key|token|secret|passw(?:or)?d|credentials?|signature|(?:^|[-_])(?:auth|authorization|sig|pass))$|^code$/i;

/** The token of an incoming webhook: Slack's path, or a long segment with letters and digits. */
const credentialPath = /\/services\/T\w*\/B\w*\/\w|[^/]\/(?=[\w-]*\d)(?=[\w-]*[a-z])[\w-]{20,}(?:$|\/)/i;
const literalJsonField = /"([\w-]{1,100})"\s*:\s*"([^"{]*)"/g;

/** True if the path or a named field holds a literal credential. A template inserts only the data of the event. */
function hasInlineCredential({ headers, query = {}, url, body }: WebhookConfig): boolean {
  const [, address = "", search = ""] = /^([^?]*)(.*)/s.exec(url) ?? [];
  if (credentialPath.test(address)) return true;
  const bodyFields = Array.from(body.matchAll(literalJsonField), ([, name = "", value = ""]) => [name, value] as const);
  const fields = [...Object.entries(headers), ...Object.entries(query), ...new URLSearchParams(search), ...bodyFields];
  return fields.some(([name, value]) => credentialName.test(name) && value !== "" && !isTemplate(value));
}
