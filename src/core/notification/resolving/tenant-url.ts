import { findConfiguredHost } from "../../destination/host-spec.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { Rule } from "../rule.ts";
import { applyPreset } from "../schema/apply-preset.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { type Chain, isClusterWide } from "./chains.ts";
import { findTargetDestination } from "./target-set.ts";

/** The fields that choose the URL of a webhook or of its follow-ups. A preset brings its own, and `remember` fills their paths. */
const urlFields = ["url", "urlSecretRef", "query", "preset", "followUp", "remember"] as const;
/**
 * Sets `isTenantUrl` if a Notification of a tenant chose where the rule sends. An override that keeps the URL of a
 * ClusterNotification, or repeats it, has not chosen it.
 */
export function markTenantUrl(rule: Rule, chain: Chain): Rule {
  const namespace = chain.at(-1)?.identity.namespace ?? "";
  if (namespace === "" || isPlatformNamespace(namespace)) return rule;
  const listSpecsOf = (levels: Chain) => levels.flatMap((it) => findTargetDestination(it.spec, rule) ?? []);
  const [platform] = listSpecsOf(chain.filter(isClusterWide));
  const own = listSpecsOf(chain.filter((it) => !isClusterWide(it)));
  if (isWebhook(rule.config)) return own.some((it) => changesWebhookUrl(it, platform)) ? { ...rule, isTenantUrl: true } : rule;
  if (rule.account === null || !own.some((it) => changesApiUrl(it, platform))) return rule;
  return { ...rule, account: { ...rule.account, isTenantUrl: true } };
}

function changesWebhookUrl({ webhook = {} }: DestinationSpec, platform: DestinationSpec | undefined): boolean {
  const inherited = applyPreset(platform?.webhook ?? {});
  return urlFields.some((it) => webhook[it] !== undefined && !isSameValue(webhook[it], inherited[it]));
}

function changesApiUrl(own: DestinationSpec, platform: DestinationSpec | undefined): boolean {
  const host = findConfiguredHost(own);
  return host?.spec.apiUrl !== undefined && host.spec.apiUrl !== platform?.[host.name]?.apiUrl;
}
