import { accountKey, type HostAccount, secretOfAccount, siteOf } from "./destination/account.ts";
import { repositoryKey } from "./history/parse-repository.ts";
import type { Repository } from "./history/relation.ts";
import { isPlatformNamespace } from "./notification/resolving/repository-policy.ts";
import type { CoreState } from "./state/core-state.ts";

/** Accounts that are asked about one repository's history, if its GitRepos have several: each costs a request. */
const accountsAskedMax = 3;

/** A rule that reads a repository's history, with the namespace of its GitRepo. */
interface Reader {
  readonly namespace: string;
  readonly account: HostAccount | null;
}

/**
 * The accounts that may be asked about a repository before Signalman's own; at most `accountsAskedMax`.
 *
 * Their answers serve every namespace, and with `sshHost` any server can claim to have the repository. So a tenant's claim counts
 * only if each namespace that may report to the repository names the same server.
 */
export function accountsFor(state: CoreState, repository: Repository): readonly HostAccount[] {
  const readers = readersOf(state, repository);
  const agreed = agreedServers(readers);
  const accounts = new Map<string, HostAccount>();
  for (const { namespace, account } of readers) {
    if (account === null || accounts.has(accountKey(account)) || siteOf(account)?.hosts.has(repository.host) === false) continue;
    if (isClaimOfTenant({ namespace, account }, repository) && !agreed.has(serverOf(account))) continue;
    accounts.set(accountKey(account), account);
  }
  return [...accounts.values()].slice(0, accountsAskedMax);
}

/** The servers that every namespace names. */
function agreedServers(readers: readonly Reader[]): ReadonlySet<string> {
  const byNamespace = [...Map.groupBy(readers, (it) => it.namespace).values()];
  const named = byNamespace.map((own) => new Set(own.map((it) => serverOf(it.account))));
  return new Set([...(named[0] ?? [])].filter((server) => named.every((it) => it.has(server))));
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

function serverOf(account: HostAccount | null): string {
  return siteOf(account)?.apiUrl ?? "";
}

/** A Notification's Secrets are in its own namespace. An account with a Secret elsewhere was written by the platform team. */
function isClaimOfTenant({ namespace, account }: Reader & { account: HostAccount }, { host }: Repository): boolean {
  const isOnlyBySshHost = siteOf({ ...account, sshHost: "" })?.hosts.has(host) === false;
  return isOnlyBySshHost && secretOfAccount(account).namespace === namespace && !isPlatformNamespace(namespace);
}
