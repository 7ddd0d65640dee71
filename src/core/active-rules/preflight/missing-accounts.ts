import { getAccountHostName, getAccountUrls } from "../../destination/account.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { noOwnAccountText, describeNotOnGitHub, describeNotOnServer } from "../../destination/no-account.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { CoreState } from "../../state/core-state.ts";
import type { PreflightRuleUse } from "./rule-uses.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { toMessageGitRepo } from "../../message/compose.ts";
import { buildFilterData } from "../../message/event-document.ts";
import { createSampleMessage } from "../../message/sample-message.ts";

/** Why a destination has no account on the git host of a GitRepo. */
export interface MissingAccount {
  /**
   * noCredentials: the destination uses Signalman's own account, and there is none. otherHost: the account is for another server.
   */
  readonly kind: "noCredentials" | "otherHost";
  readonly reason: string;
}

/**
 * Returns null if the rule has an account. The git host is not contacted, so a wrong token or a missing installation is not
 * detected.
 */
export function findMissingAccount(
  state: Pick<CoreState, "ownHostUrls" | "isOwnHost">,
  use: PreflightRuleUse,
): MissingAccount | null {
  const missing = checkAccount(state, use);
  return missing === null || isFilteredOut(use) ? null : missing;
}

/** With GitRepos on two hosts, a `when` may restrict each destination to the GitRepos of its host. */
function isFilteredOut({ rule, gitRepo }: PreflightRuleUse): boolean {
  if (rule.when === null || gitRepo === null) return false;
  const gitRepoData = buildFilterData(createSampleMessage("GitRepoReady", { gitRepo: toMessageGitRepo(gitRepo) })).gitRepo;
  return ![...rule.events].some((type) => mayAcceptEvent(rule, { type, gitRepo: gitRepoData }));
}

function checkAccount(
  { ownHostUrls, isOwnHost }: Pick<CoreState, "ownHostUrls" | "isOwnHost">,
  { rule: { config, account }, gitRepo }: PreflightRuleUse,
): MissingAccount | null {
  if (!isOnHost(config)) return null;
  const urls = getAccountUrls(account) ?? ownHostUrls;
  const repository = gitRepo && parseRepository(gitRepo.repo);
  if (repository !== null && !urls.hosts.has(repository.host)) {
    const name = getAccountHostName(account);
    const reason =
      name === "github" ? describeNotOnGitHub(repository, urls.hosts) : describeNotOnServer(repository, { name, urls });
    return { kind: "otherHost", reason };
  }
  const hasAccount = account !== null || [...ownHostUrls.hosts].some(isOwnHost);
  return hasAccount ? null : { kind: "noCredentials", reason: noOwnAccountText };
}
