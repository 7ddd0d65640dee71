import { hostNameOf, siteOf } from "../../destination/account.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { noOwnAccountText, notOnGitHubText, notOnServerText } from "../../destination/no-account.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { CoreState } from "../../state/core-state.ts";
import type { Use } from "./uses.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { reportedGitRepo } from "../../message/compose.ts";
import { eventDocument } from "../../message/event-document.ts";
import { sampleMessage } from "../../message/sample-message.ts";

/** Why a destination has no account on the git host of a GitRepo. */
export interface HostGap {
  /** noCredentials: Signalman's own account is meant, and there is none. otherHost: the account is for another server. */
  readonly kind: "noCredentials" | "otherHost";
  readonly reason: string;
}

/** The gap of a use; null if it has none. The git host is not asked, so a wrong token or a missing installation is no gap. */
export function hostGapOf(state: Pick<CoreState, "ownSite" | "isOwnHost">, use: Use): HostGap | null {
  const gap = gapOf(state, use);
  return gap === null || isFilteredOut(use) ? null : gap;
}

/** In a fleet with two hosts, a `when` may keep each destination to its own GitRepos. */
function isFilteredOut({ rule, gitRepo }: Use): boolean {
  if (rule.when === null || gitRepo === null) return false;
  const known = eventDocument(sampleMessage("GitRepoReady", { gitRepo: reportedGitRepo(gitRepo) })).gitRepo;
  return ![...rule.events].some((type) => mayAskFor(rule, { type, gitRepo: known }));
}

function gapOf(
  { ownSite, isOwnHost }: Pick<CoreState, "ownSite" | "isOwnHost">,
  { rule: { config, account }, gitRepo }: Use,
): HostGap | null {
  if (!isOnHost(config)) return null;
  const site = siteOf(account) ?? ownSite;
  const repository = gitRepo && parseRepository(gitRepo.repo);
  if (repository !== null && !site.hosts.has(repository.host)) {
    const name = hostNameOf(account);
    const reason = name === "github" ? notOnGitHubText(repository, site.hosts) : notOnServerText(repository, { name, site });
    return { kind: "otherHost", reason };
  }
  const hasAccount = account !== null || [...ownSite.hosts].some(isOwnHost);
  return hasAccount ? null : { kind: "noCredentials", reason: noOwnAccountText };
}
