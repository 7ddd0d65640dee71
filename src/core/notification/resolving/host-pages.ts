import { getAccountHostName, getAccountUrls } from "../../destination/account.ts";
import type { HostUrls } from "../../destination/host.ts";
import { type HostPages, findPublicPages } from "../../destination/pages.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { Rule } from "../rule.ts";
import type { SelectedGitRepo } from "./match.ts";
import { isTenantAccount } from "./repository-policy.ts";

/**
 * Sets `Rule.pages` on the rules of one GitRepo. A repository's address does not show the kind of its server, and an SSH address
 * may not even have the name of the web host. So a webhook takes both from Signalman's own GitHub, or from a destination on that
 * server.
 */
export function addHostPages(rules: readonly Rule[], { repo, namespace }: SelectedGitRepo, ownUrls: HostUrls): readonly Rule[] {
  const repository = parseRepository(repo);
  if (repository === null || findPublicPages(repository) !== undefined) return rules;
  const getPages = ({ account }: Pick<Rule, "account">): HostPages | undefined => {
    const { hosts, webUrl } = getAccountUrls(account) ?? ownUrls;
    return hosts.has(repository.host) ? { host: getAccountHostName(account), webUrl } : undefined;
  };
  const isServerUnknown = !ownUrls.hosts.has(repository.host) && rules.every((it) => it.account === null);
  if (isServerUnknown) return rules;
  return rules.map((rule) => {
    // A tenant's Notification must not choose where the links of a final destination lead.
    const trusted = rules.filter((it) => rule.isFinal !== true || !isTenantAccount(it.account, namespace));
    // The rule's account is tried first, then Signalman's own (null), then those of the other rules.
    const pages = [rule, { account: null }, ...trusted].map(getPages).find((it) => it !== undefined);
    return pages === undefined ? rule : { ...rule, pages };
  });
}
