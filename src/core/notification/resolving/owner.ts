import { findConfiguredHost } from "../../destination/host-spec.ts";
import { isWebhook } from "../../destination/kinds.ts";
import type { Rule } from "../rule.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { isPlatformNamespace } from "./repository-policy.ts";

/** The fields of a comment that only choose who sees the namespace's own rows. Any other field changes the whole comment. */
const ownRowFields: ReadonlySet<string> = new Set(["announceFailures", "cherryPicks", "previews", "sources"]);

/**
 * Sets `Rule.owner` if a tenant defined the destination or changed what it sends. `configured` is the destination's entry in the
 * Notification in `namespace`, if there is one.
 */
export function setRuleOwner(rule: Rule, configured: DestinationSpec | undefined, namespace: string): Rule {
  if (configured === undefined || isPlatformNamespace(namespace)) return rule;
  const commentFields = Object.keys(findConfiguredHost(configured)?.spec.pullRequestComment ?? {}).filter(
    (it) => !ownRowFields.has(it),
  );
  // In a comment, `errors` applies only to the namespace's own rows.
  const changesErrors = configured.errors !== undefined && isWebhook(rule.config);
  const changesContent = commentFields.length > 0 || Object.keys(configured.webhook ?? {}).length > 0 || changesErrors;
  return changesContent || rule.notification.kind === "Notification" ? { ...rule, owner: namespace } : rule;
}
