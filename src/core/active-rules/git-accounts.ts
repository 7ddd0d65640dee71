import { accountKey, type HostAccount, siteOf } from "../destination/account.ts";
import { chosenHost } from "../destination/written-host.ts";
import type { Inquiry } from "../git/inquiry.ts";
import { repositoryKey } from "../git/parse-repository.ts";
import type { Repository } from "../git/relation.ts";
import { isOfTenant, isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import type { Notification } from "../notification/schema/notification.ts";
import type { WrittenSpec } from "../notification/schema/written-target.ts";
import type { CoreState } from "../state/core-state.ts";

/** The most accounts that are asked about one repository's commits. Each account costs a request. */
const accountsAskedMax = 3;

/** A rule that reads a repository's commits, with the namespace of its GitRepo. */
interface Reader {
  readonly namespace: string;
  readonly account: HostAccount | null;
}

/**
 * The accounts that are asked about a repository before Signalman's own account; at most `accountsAskedMax`. A tenant's accounts
 * come first, and serve only that tenant's questions. The platform's accounts serve everybody's questions.
 */
export function accountsFor(
  state: CoreState,
  { repository, tenant }: Pick<Inquiry, "repository" | "tenant">,
): readonly HostAccount[] {
  const readers = readersOf(state, repository);
  const own = readers.filter((it) => it.namespace === tenant && isOfTenant(it.account, it.namespace));
  const ofPlatform = readers.filter((it) => !isOfTenant(it.account, it.namespace));
  const accounts = new Map<string, HostAccount>();
  for (const { account } of [...own, ...ofPlatform]) {
    if (account === null || accounts.has(accountKey(account)) || siteOf(account)?.hosts.has(repository.host) === false) continue;
    accounts.set(accountKey(account), account);
  }
  return [...accounts.values()].slice(0, accountsAskedMax);
}

/**
 * Updates which tenants have a separate `KnownGit` and which hosts can be asked, after Notifications have changed. `changed` has
 * those of them that are in effect.
 */
export function followAccounts(
  state: CoreState,
  { valid, changed }: { valid: readonly Notification[]; changed: readonly Notification[] },
  now: number,
): void {
  const { knownGit } = state;
  const named = valid.flatMap(namespacesOfSecrets).filter((it) => !isPlatformNamespace(it));
  knownGit.keepApart(new Set([...named, ...closingTenants(state, new Set(named))]));
  const hasPlatformAccount = valid.some((it) => isOfPlatform(it) && namesAccount(it));
  knownGit.of("").askOnly(hasPlatformAccount ? () => true : state.canAskGitOf);
  // The account may be able to read a repository that no other account could.
  const readers = changed.filter(namesAccount).map((it) => (isOfPlatform(it) ? knownGit : knownGit.of(it.identity.namespace)));
  for (const it of new Set(readers)) it.retryFailed(now);
}

export function namesAccount(notification: Notification): boolean {
  return namespacesOfSecrets(notification).length > 0;
}

/** The tenants that no longer name an account, but may need their `KnownGit` to close the marks of a former account. */
function closingTenants({ knownGit, delivery }: CoreState, named: ReadonlySet<string>): readonly string[] {
  const former = knownGit.tenants.filter((it) => !named.has(it));
  return former.filter((tenant) =>
    [...delivery.streams.values()].some((it) => it.identity.gitRepoNamespace === tenant && isOfTenant(it.account, tenant)),
  );
}

function isOfPlatform({ identity }: Notification): boolean {
  return identity.kind === "ClusterNotification" || isPlatformNamespace(identity.namespace);
}

/** The namespaces of the Secrets that a Notification names for git hosts. */
function namespacesOfSecrets({ identity, spec }: Notification): readonly string[] {
  const { destinations = [], targets = [] }: WrittenSpec = spec;
  return [...destinations, ...targets.flatMap((it) => it.destinations ?? [])].flatMap((destination) => {
    const { auth, tls } = chosenHost(destination)?.written ?? {};
    const secrets = [auth?.tokenSecretRef, auth?.appSecretRef, tls?.caSecretRef].filter((it) => it !== undefined);
    return secrets.map((it) => it.namespace ?? identity.namespace);
  });
}

function readersOf(state: CoreState, repository: Repository): readonly Reader[] {
  const { references, gitRepos, inventory, notifications, repositoryPolicy } = state;
  const key = repositoryKey(repository);
  const ofSources = references.readersOf(key).map(({ uid, rule: { account } }): Reader => {
    return { namespace: inventory.view(uid)?.gitRepo.namespace ?? "", account };
  });
  const ofGitRepos = gitRepos
    .of(key)
    .filter(repositoryPolicy)
    .flatMap((it) =>
      notifications.resolution.rulesOf(it).rules.map(({ account }): Reader => ({ namespace: it.namespace, account })),
    );
  return [...ofSources, ...ofGitRepos];
}
