import { hostNameOf, siteOf } from "../../destination/account.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { noOwnAccountText, notOnGitHubText, notOnServerText } from "../../destination/no-account.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { CoreState } from "../../state/core-state.ts";
import type { Use } from "./uses.ts";

/** Why a destination has no account on the git host of a GitRepo. */
export interface HostGap {
  /** noCredentials: Signalman's own account is meant, and there is none. otherHost: the account is for another server. */
  readonly kind: "noCredentials" | "otherHost";
  readonly reason: string;
}

/** The gap of a use; null if it has none. The git host is not asked, so a wrong token or a missing installation is no gap. */
export function hostGapOf(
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
