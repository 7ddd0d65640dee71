import { isOnHost } from "../destination/kinds.ts";
import type { KnownGit } from "../git/known-git.ts";
import { isOfTenant } from "../notification/resolving/repository-policy.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreState } from "./core-state.ts";

/** Who reads git history: a GitRepo's namespace, the repository, and the rule that needs the answer, if any. */
export interface ReaderOfGit {
  readonly namespace: string;
  readonly repo: string;
  readonly rule?: Rule | null;
}

/**
 * The only way to read git, and so the only place that checks the grant for reading. Anybody can name a private repository and
 * one of its SHAs in a GitRepo. A reader without a grant gets no answer, not even a cached one, and causes no request.
 */
export function knownGitOf(state: CoreState, reader: ReaderOfGit): KnownGit {
  const { namespace, repo } = reader;
  return state.repositoryPolicy({ namespace, repo }) ? state.knownGit.of(tenantOf(state, reader)) : state.knownGit.withoutGrant;
}

/**
 * The namespace whose separate `KnownGit` the reader gets; "" for the shared `KnownGit`. A rule that writes with the platform's
 * account never trusts a tenant's server, because it may write a comment that has the rows of other namespaces too.
 */
export function tenantOf({ knownGit }: CoreState, { namespace, rule = null }: Omit<ReaderOfGit, "repo">): string {
  if (!knownGit.isApart(namespace)) return "";
  return rule === null || !isOnHost(rule.config) || isOfTenant(rule.account, namespace) ? namespace : "";
}
