import { hostNameOf, siteOf } from "../../destination/account.ts";
import type { Site } from "../../destination/host.ts";
import { type Pages, publicPagesOf } from "../../destination/pages.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { Rule } from "../rule.ts";
import type { SelectedGitRepo } from "./match.ts";
import { isOfTenant } from "./repository-policy.ts";

/**
 * Sets `Rule.pages` on the rules of one GitRepo. A repository's address does not show the kind of its server, and an SSH address
 * may not even have the name of the web host. So a webhook takes both from Signalman's own GitHub, or from a destination on that
 * server.
 */
export function withPages(rules: readonly Rule[], { repo, namespace }: SelectedGitRepo, ownSite: Site): readonly Rule[] {
  const repository = parseRepository(repo);
  if (repository === null || publicPagesOf(repository) !== undefined) return rules;
  const pagesOf = ({ account }: Pick<Rule, "account">): Pages | undefined => {
    const { hosts, webUrl } = siteOf(account) ?? ownSite;
    return hosts.has(repository.host) ? { host: hostNameOf(account), webUrl } : undefined;
  };
  if (!ownSite.hosts.has(repository.host) && rules.every((it) => it.account === null)) return rules;
  return rules.map((rule) => {
    // A tenant's Notification must not choose where the links of a final destination lead.
    const trusted = rules.filter((it) => rule.isFinal !== true || !isOfTenant(it.account, namespace));
    const pages = [rule, { account: null }, ...trusted].map(pagesOf).find((it) => it !== undefined);
    return pages === undefined ? rule : { ...rule, pages };
  });
}
