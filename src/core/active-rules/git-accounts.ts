import { getAccountKey, type HostAccount, getAccountUrls } from "../destination/account.ts";
import { findConfiguredHost } from "../destination/host-spec.ts";
import type { GitQuery } from "../git/query.ts";
import { getRepositoryKey } from "../git/parse-repository.ts";
import type { Repository } from "../git/relation.ts";
import { isTenantAccount, isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import type { Notification } from "../notification/schema/notification.ts";
import type { LevelSpec } from "../notification/schema/target-spec.ts";
import type { CoreState } from "../state/core-state.ts";

/** The maximum number of accounts that are queried about one repository's commits. Each account costs a request. */
const accountsQueriedMax = 3;

/** A rule that reads a repository's commits, with the namespace of its GitRepo. */
interface Reader {
  readonly namespace: string;
  readonly account: HostAccount | null;
}

/**
 * The accounts that are queried about a repository before Signalman's own account; at most `accountsQueriedMax`. A tenant's
 * accounts come first, and serve only that tenant's queries. The platform's accounts serve all queries.
 */
export function selectGitAccounts(
  state: CoreState,
  { repository, tenant }: Pick<GitQuery, "repository" | "tenant">,
): readonly HostAccount[] {
  const readers = listReaders(state, repository);
  const own = readers.filter((it) => it.namespace === tenant && isTenantAccount(it.account, it.namespace));
  const platformReaders = readers.filter((it) => !isTenantAccount(it.account, it.namespace));
  const accounts = new Map<string, HostAccount>();
  for (const { account } of [...own, ...platformReaders]) {
    if (account === null || accounts.has(getAccountKey(account))) continue;
    const isForOtherServer = getAccountUrls(account)?.hosts.has(repository.host) === false;
    if (!isForOtherServer) accounts.set(getAccountKey(account), account);
  }
  return [...accounts.values()].slice(0, accountsQueriedMax);
}

/**
 * Updates which tenants have a separate `GitCache` and which hosts can be queried, after Notifications have changed. `changed`
 * lists the changed Notifications that are in effect.
 */
export function updateGitAccounts(
  state: CoreState,
  { valid, changed }: { valid: readonly Notification[]; changed: readonly Notification[] },
  now: number,
): void {
  const { gitCaches } = state;
  const tenantsWithAccount = valid.flatMap(listSecretNamespaces).filter((it) => !isPlatformNamespace(it));
  gitCaches.setIsolatedTenants(new Set([...tenantsWithAccount, ...findClosingTenants(state, new Set(tenantsWithAccount))]));
  const hasPlatformAccount = valid.some((it) => belongsToPlatform(it) && hasGitAccount(it));
  gitCaches.get("").setHostFilter(hasPlatformAccount ? () => true : state.canQueryGitHost);
  // The account may be able to read a repository that no other account could.
  const caches = changed
    .filter(hasGitAccount)
    .map((it) => (belongsToPlatform(it) ? gitCaches : gitCaches.get(it.identity.namespace)));
  for (const it of new Set(caches)) it.retryFailed(now);
}

export function hasGitAccount(notification: Notification): boolean {
  return listSecretNamespaces(notification).length > 0;
}

/** The tenants that no longer configure an account, but may need their `GitCache` to close the marks of a previous account. */
function findClosingTenants({ gitCaches, delivery }: CoreState, tenantsWithAccount: ReadonlySet<string>): readonly string[] {
  const previous = gitCaches.tenants.filter((it) => !tenantsWithAccount.has(it));
  return previous.filter((tenant) =>
    [...delivery.streams.values()].some((it) => it.identity.gitRepoNamespace === tenant && isTenantAccount(it.account, tenant)),
  );
}

function belongsToPlatform({ identity }: Notification): boolean {
  return identity.kind === "ClusterNotification" || isPlatformNamespace(identity.namespace);
}

/** The namespaces of the Secrets that a Notification references for git hosts. */
function listSecretNamespaces({ identity, spec }: Notification): readonly string[] {
  const { destinations = [], targets = [] }: LevelSpec = spec;
  return [...destinations, ...targets.flatMap((it) => it.destinations ?? [])].flatMap((destination) => {
    const { auth, tls } = findConfiguredHost(destination)?.spec ?? {};
    const secrets = [auth?.tokenSecretRef, auth?.appSecretRef, tls?.caSecretRef].filter((it) => it !== undefined);
    return secrets.map((it) => it.namespace ?? identity.namespace);
  });
}

function listReaders(state: CoreState, repository: Repository): readonly Reader[] {
  const { references, gitRepos, inventory, notifications, repositoryPolicy } = state;
  const key = getRepositoryKey(repository);
  const sourceReaders = references.findReaders(key).map(({ uid, rule: { account } }): Reader => {
    return { namespace: inventory.view(uid)?.gitRepo.namespace ?? "", account };
  });
  const gitRepoReaders = gitRepos
    .findByRepository(key)
    .filter(repositoryPolicy)
    .flatMap((it) =>
      notifications.resolution.getRules(it).rules.map(({ account }): Reader => ({ namespace: it.namespace, account })),
    );
  return [...sourceReaders, ...gitRepoReaders];
}
