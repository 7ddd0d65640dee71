import { buildShellCommand } from "../../text/shell-command.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import { stripCredentials } from "../../fleet/strip-credentials.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import { compileGlob } from "./glob.ts";
import type { SelectedGitRepo } from "./match.ts";
import type { NotificationProblem } from "../schema/notification.ts";
import { type Rule, getRuleAuthor } from "../rule.ts";
import { isOnHost, isWebhook } from "../../destination/kinds.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { type HostAccount, getHostTitle, getAccountSecret } from "../../destination/account.ts";

export { isPlatformNamespace };

/** An administrator's grant: GitRepos of these namespaces may report to these repositories. All are patterns (`compileGlob`). */
export interface RepositoryGrant {
  readonly namespace: string;
  /** Absent: on any host. */
  readonly host?: string;
  /** `owner/name`. */
  readonly repository: string;
  /** Absent: every kind of destination. */
  readonly only?: "comments";
}

/**
 * True if a GitRepo may be reported to the repository that it names, at least in comments. With `needsFullGrant`, a grant for
 * comments alone does not count. Without `repo`, a grant for any repository counts.
 */
export type RepositoryPolicy = (gitRepo: {
  readonly namespace: string;
  readonly repo?: string;
  readonly needsFullGrant?: boolean;
}) => boolean;

/** The policy for runs that write nothing to a git host: replays, checks, simulations without tenants. */
export const allowAnyRepository: RepositoryPolicy = () => true;

/**
 * Decides which namespace may report to which repository (docs/guide/security.md#repository-access). Without a policy, any
 * author of a GitRepo could write to every repository that the GitHub App is installed on: Fleet needs the author's credentials
 * to read a repository, but Signalman uses its own.
 *
 * 1. A namespace with grants may report only to the repositories of those grants. Repository names ignore case, as on GitHub.
 * 2. Without a grant, fleet-default and fleet-local may report to every repository, and other namespaces to none.
 * 3. An address that names no repository needs no grant, because nothing is written to it.
 * 4. Grants add up: a grant for comments alone does not limit another grant that covers the repository.
 *
 * Takes O(grants) for each GitRepo.
 */
export function createRepositoryPolicy(grants: readonly RepositoryGrant[]): RepositoryPolicy {
  const compiled = grants.map(({ namespace, host = "*", repository, only }) => ({
    isFull: only === undefined,
    matchesHost: compileGlob(host.toLowerCase()),
    matchesNamespace: compileGlob(namespace),
    matchesRepository: compileGlob(repository.toLowerCase()),
  }));
  return ({ namespace, repo, needsFullGrant = false }) => {
    // undefined: the caller means any repository. null: the address names no repository (rule 3).
    const repository = repo === undefined ? undefined : parseRepository(repo);
    if (repository === null) return true;
    const own = compiled.filter((it) => it.matchesNamespace(namespace));
    if (own.length === 0) return isPlatformNamespace(namespace);
    const sufficient = own.filter((it) => it.isFull || !needsFullGrant);
    if (repository === undefined) return sufficient.length > 0;
    const name = `${repository.owner}/${repository.name}`.toLowerCase();
    return sufficient.some((it) => it.matchesHost(repository.host) && it.matchesRepository(name));
  };
}

/** How far the platform trusts a namespace's overrides. A grant for comments alone gives no trust. */
export type Trust = "platform" | "granted" | "none";

/** The trust in a namespace. "" counts as the platform: it stands for a ClusterNotification, or a file without a namespace. */
export function getNamespaceTrust(namespace: string, policy: RepositoryPolicy): Trust {
  if (namespace === "" || isPlatformNamespace(namespace)) return "platform";
  return policy({ namespace, needsFullGrant: true }) ? "granted" : "none";
}

/**
 * Sets `isGranted` on the history rules of a tenant's GitRepo that has a full grant for its repository. Without it, a tenant's
 * history is not joined with the apps of other namespaces.
 */
export function markGrantedHistories(
  rules: readonly Rule[],
  { gitRepo, policy }: { gitRepo: SelectedGitRepo; policy: RepositoryPolicy },
): readonly Rule[] {
  if (!isGrantedTenant(gitRepo, policy)) return rules;
  return rules.map((it) => (getDestinationTraits(it.config.type).keepsRollouts ? { ...it, isGranted: true } : it));
}

export function isGrantedTenant(
  { namespace, repo }: Pick<SelectedGitRepo, "namespace" | "repo">,
  policy: RepositoryPolicy,
): boolean {
  // The policy allows every address that names no repository, so the trust in the namespace is checked too.
  return getNamespaceTrust(namespace, policy) === "granted" && policy({ namespace, repo, needsFullGrant: true });
}

/** The policy for commands other than `run`. If they get no grants, the grants of `run` are unknown, so everything is allowed. */
export function createCommandPolicy(grants: readonly RepositoryGrant[]): RepositoryPolicy {
  return grants.length === 0 ? allowAnyRepository : createRepositoryPolicy(grants);
}

/** A URL whose path lets the GitRepo choose the repository, or the commit that gets a status. */
const repositoryInPath = /^[^?]*(?:\{\{[^}]*\b(?:owner|project|repo|repository)\b|\/statuses\/\{\{|\}\}\/statuses\b)/;

/** True if a rule writes to the GitRepo's repository: on a git host, or as a webhook with the platform's credentials. */
export function needsGrant({ config, notification, inheritsNoSecret }: Rule): boolean {
  if (!isWebhook(config)) return isOnHost(config);
  if (notification.kind !== "ClusterNotification" || inheritsNoSecret === true) return false;
  const hasCredentials = config.auth.kind !== "none" || Boolean(config.tls?.client);
  return config.perCommit === true || (hasCredentials && repositoryInPath.test(config.url));
}

/** Drops the rules that the GitRepo's namespace has no grant for. The problems appear in the condition of each Notification. */
export function applyRepositoryPolicy(
  rules: readonly Rule[],
  { gitRepo, policy }: { gitRepo: SelectedGitRepo; policy: RepositoryPolicy },
): { readonly rules: readonly Rule[]; readonly problems: readonly NotificationProblem[] } {
  const { namespace, repo } = gitRepo;
  const isGranted = policy({ namespace, repo, needsFullGrant: true });
  // The policy allows every address that names no repository, but a webhook would still be sent for it.
  if (isGranted && getNamespaceTrust(namespace, policy) !== "none") return { rules, problems: [] };
  const mayComment = !isGranted && policy({ namespace, repo });
  const isAllowed = (it: Rule) => {
    if (!isOnHost(it.config)) return !needsGrant(it);
    return isGranted || (mayComment && isComment(it));
  };
  const denied = rules.filter((it) => !isAllowed(it) && !it.suspended);
  return { rules: rules.filter(isAllowed), problems: denied.map((it) => buildDeniedProblem(it, { gitRepo, mayComment })) };
}

/** A grant as it is written in `--repository-policy`. */
export function formatGrant({ namespace, host, repository, only }: RepositoryGrant): string {
  return `${namespace}=${[host, repository, only].filter((it) => it !== undefined).join(":")}`;
}

/** The sentence that proposes a grant in a message. */
export function proposeGrant({ repository, ...others }: RepositoryGrant): string {
  const grant = formatGrant({ ...others, repository: repository.replaceAll(/[^\w./~*-]/g, "?") });
  const flag = buildShellCommand([{ "--repository-policy": grant }]);
  return `Signalman's administrator can allow it with ${grant} in the repositoryPolicy chart value, or with ${flag}.`;
}

function isComment({ config }: Rule): boolean {
  return getDestinationTraits(config.type).keepsRow;
}

function buildDeniedProblem(
  rule: Rule,
  { gitRepo, mayComment }: { gitRepo: SelectedGitRepo; mayComment: boolean },
): NotificationProblem {
  const { destination, account, config } = rule;
  const { namespace, name, repo } = gitRepo;
  const repository = parseRepository(repo);
  const path = repository === null ? stripCredentials(repo) : `${repository.owner}/${repository.name}`;
  const message =
    `Destination "${destination}" is skipped for GitRepo ${namespace}/${name}: namespace ${namespace} ` +
    `${mayComment ? "is only allowed to comment in" : "is not allowed to report to"} ${path}${isOnHost(config) ? ` on ${getHostTitle(account)}` : ""}. ` +
    proposeGrant({ namespace, repository: path, ...(isComment(rule) && { only: "comments" }) });
  return {
    notification: getRuleAuthor(rule),
    problem: { code: "RepositoryNotAllowed", path: ["spec", "destinations"], message },
  };
}

/** True if the namespace is a tenant's, and holds the account's credentials or CA. A Notification has no Secrets elsewhere. */
export function isTenantAccount(account: HostAccount | null, namespace: string): boolean {
  if (account === null || isPlatformNamespace(namespace)) return false;
  return getAccountSecret(account).namespace === namespace || account.ca?.namespace === namespace;
}
