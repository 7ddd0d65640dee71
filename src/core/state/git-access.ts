import { isOnHost } from "../destination/kinds.ts";
import type { GitCache } from "../git/git-cache.ts";
import { isTenantAccount } from "../notification/resolving/repository-policy.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreState } from "./core-state.ts";

/** Who reads git history: a GitRepo's namespace, the repository, and the rule that needs the result, if any. */
export interface GitAccessor {
  readonly namespace: string;
  readonly repo: string;
  readonly rule?: Rule | null;
}

/**
 * The only way to read git, and so the only place that checks the grant for reading. Anybody can name a private repository and
 * one of its SHAs in a GitRepo. A reader without a grant gets no result, not even a cached one, and causes no request.
 */
export function getGitCache(state: CoreState, reader: GitAccessor): GitCache {
  const { namespace, repo } = reader;
  return state.repositoryPolicy({ namespace, repo })
    ? state.gitCaches.get(getCacheTenant(state, reader))
    : state.gitCaches.withoutGrant;
}

/**
 * The namespace whose separate `GitCache` the reader gets; "" for the shared `GitCache`. A rule that writes with the platform's
 * account never trusts a tenant's server, because it may write a comment that has the rows of other namespaces too.
 */
export function getCacheTenant({ gitCaches }: CoreState, { namespace, rule = null }: Omit<GitAccessor, "repo">): string {
  if (!gitCaches.isIsolated(namespace)) return "";
  return rule === null || !isOnHost(rule.config) || isTenantAccount(rule.account, namespace) ? namespace : "";
}
