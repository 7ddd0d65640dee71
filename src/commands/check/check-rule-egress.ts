import { getRuleEgress } from "../../core/destination/egress-use.ts";
import { findConfiguredHost } from "../../core/destination/host-spec.ts";
import { platformNamespaces } from "../../core/fleet/platform-namespace.ts";
import { findLevelsAbove } from "../../core/notification/resolving/chains.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Problem, Rule } from "../../core/notification/rule.ts";
import { listSpecDestinations } from "../../core/notification/schema/list-destinations.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { guessEgressBlock } from "../../http/check-egress.ts";
import { exposedCredentialsReason, tenantUrlReason } from "../../http/egress.ts";
import { type CheckedNotification, type CheckFinding, getValidNotification } from "./check-source.ts";
import { placeholderGitRepo, withDefaultNamespace } from "./placeholders.ts";

/** Loopback is left out, because people check files for a receiver on their own machine. */
const reportedReasons: ReadonlySet<string> = new Set([exposedCredentialsReason, tenantUrlReason]);

/** Finds the URLs that would be blocked. An address is an error. A name is a suggestion, because it is not resolved here. */
export function checkRuleEgress(
  checked: readonly CheckedNotification[],
  allow: readonly string[],
): { findings: CheckFinding[]; suggestions: CheckFinding[] } {
  const valid = checked.map(getValidNotification).filter((it) => it !== null);
  const findings = new Map<string, CheckFinding>();
  const suggestions = new Map<string, CheckFinding>();
  for (const one of checked) {
    const notification = getValidNotification(one);
    if (notification === null) continue;
    for (const rule of listOwnRules(notification, valid)) {
      const { url = null, use } = getRuleEgress(rule) ?? {};
      if (url === null || use === undefined) continue;
      const block = guessEgressBlock({ url, use }, { strict: false, allow });
      const path = findUrlPath(notification, rule);
      if (block === null || path === null || !reportedReasons.has(block.reason)) continue;
      const verdict = block.isCertain ? "is blocked" : "may be blocked, depending on the address of its host";
      const message = `Destination "${rule.destination}" ${verdict}: ${block.reason}`;
      const finding = one.locate({ code: "EgressRefused", path, message });
      // The rules of several targets share one entry.
      (block.isCertain ? findings : suggestions).set(JSON.stringify(finding), finding);
    }
  }
  return { findings: [...findings.values()], suggestions: [...suggestions.values()] };
}

/** A file without a namespace counts as the platform's, as it does for `render` and `send`. */
function listOwnRules(notification: Notification, valid: readonly Notification[]): readonly Rule[] {
  const [fallback = ""] = platformNamespaces;
  const namespace = notification.identity.namespace || fallback;
  const levels = [...findLevelsAbove(notification, valid), notification].map((it) => withDefaultNamespace(it, namespace));
  return resolveRules(levels).getRulesForLevels(levels, { ...placeholderGitRepo, namespace }).rules;
}

/** The Notification's entry that configures the rule's request; null if it has none. */
function findUrlPath({ spec }: Notification, rule: Rule): Problem["path"] | null {
  const entries = listSpecDestinations(spec).filter(
    (it) => it.configured.name === rule.destination && [rule.target, ""].includes(it.target),
  );
  const paths = entries.flatMap(({ configured, path }) => {
    const field = configured.webhook === undefined ? findConfiguredHost(configured)?.name : "webhook";
    return field === undefined ? [] : [[...path, field]];
  });
  return paths.at(-1) ?? null;
}
