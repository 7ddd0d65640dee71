import { type PreflightRuleUse, isMutedUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { type NotificationIdentity, type Rule, getRuleAuthor } from "../../core/notification/rule.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import { parseAllowedEgress, tenantUrlReason } from "../../http/egress.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { type EgressBlock, type EgressContext, findEgressBlocks } from "./egress-blocks.ts";
import type { ValuesFinding } from "./upgrade-plan.ts";

/** The destinations whose requests this version blocks. The private hosts of tenants share a finding, because they share a list. */
export async function checkEgress(uses: readonly PreflightRuleUse[], context: EgressContext): Promise<readonly ValuesFinding[]> {
  const blocks = await findEgressBlocks(uses, context);
  const { uncertain = [], ofTenants = [], others = [] } = Object.groupBy(blocks, classifyBlock);
  const findings = [
    ...others.map((it) => createFinding([it], `This version blocks requests to ${describeHosts([it])}: ${it.reason}`)),
    ...[...Map.groupBy(uncertain, (it) => it.reason)].map(([reason, group]) => reportUncertain(group, reason)),
  ];
  return ofTenants.length === 0 ? findings : [...findings, reportTenantHosts(ofTenants, context.install)];
}

function classifyBlock({ isCertain, reason }: EgressBlock): "uncertain" | "ofTenants" | "others" {
  if (!isCertain) return "uncertain";
  return reason === tenantUrlReason ? "ofTenants" : "others";
}

function createFinding(blocks: readonly EgressBlock[], message: string): ValuesFinding {
  const uses = blocks.flatMap((it) => it.uses);
  const explains = [...new Set(uses.flatMap((it) => it.shownBy).map(getNotificationKey))];
  return { severity: uses.every(isMutedUse) ? "warning" : "error", code: "EgressRefused", message, commands: [], explains };
}

function reportUncertain(blocks: readonly EgressBlock[], reason: string): ValuesFinding {
  const message = `Whether requests are blocked to ${describeHosts(blocks)}: the address cannot be resolved from this machine, and ${reason}`;
  return { severity: "notChecked", code: "EgressRefused", message, commands: [] };
}

function reportTenantHosts(blocks: readonly EgressBlock[], { release, settings }: Install): ValuesFinding {
  const hosts = [...new Set(blocks.map((it) => it.host))].filter(isValidEntry).sort();
  const problem =
    `This version blocks a tenant's own URL if it has a private address: ${describeHosts(blocks)}. ` +
    "Every tenant can reach an allowed host and its subdomains, so review each host.";
  if (hosts.length === 0) return createFinding(blocks, problem);
  if (release !== "") {
    const values = { "egress.allow": [...settings.allowEgress, ...hosts] };
    return { ...createFinding(blocks, `${problem} Then add it to the Helm value egress.allow.`), values };
  }
  // `kubectl apply` would undo a command that changes the arguments.
  const args = hosts.map((it) => `--allow-egress=${it}`).join(" ");
  return createFinding(blocks, `${problem} Then add these arguments to the Deployment in your manifests: ${args}`);
}

/** A tenant chooses the host, and `run` does not start with an invalid entry. */
function isValidEntry(host: string): boolean {
  try {
    return parseAllowedEgress(host) === host && !/^[*.]/.test(host);
  } catch {
    return false;
  }
}

/** `a.example.com (Notification team-a/chat, destination "hook")` for each host. */
function describeHosts(blocks: readonly EgressBlock[]): string {
  const described = [...Map.groupBy(blocks, (it) => it.host)].map(([host, group]) => {
    const rules = group.flatMap((it) => it.uses).map((it) => it.rule);
    const authors = formatNameList([...new Set(rules.map((it) => formatNotificationName(findUrlAuthor(it))))], 0);
    const destinations = formatNameList([...new Set(rules.map((it) => `"${it.destination}"`))], 0);
    return `${host} (${authors}, destination ${destinations})`;
  });
  return described.join("; ");
}

/** The lowest override that sets the URL, or else the Notification that has the destination. */
function findUrlAuthor(rule: Rule): NotificationIdentity {
  const setsUrl = (spec: object | undefined) => /"(?:url|urlSecretRef|apiUrl)":/.test(JSON.stringify(spec ?? {}));
  return rule.levels?.findLast((it) => setsUrl(it.configured))?.notification ?? getRuleAuthor(rule);
}
