import { buildShellCommand } from "../text/shell-command.ts";
import type { Repository } from "../git/relation.ts";
import type { HostUrls } from "./host.ts";
import type { HostName } from "./hosts.ts";

// These sentences explain why a destination has no account for a repository. A Notification's condition shows them before the
// first message, and a message fails with the same text.

export const noOwnAccountText =
  'Signalman has neither a GitHub App nor a token. Set APP_ID and PRIVATE_KEY, or GITHUB_TOKEN. To create a GitHub App, run "signalman setup"';

/** For every error about a repository that Signalman cannot write to. */
export const exclusionAdvice =
  "If it is a third-party repository, suspend this destination for the GitRepo in an override (docs/reference/git-hosts.md#third-party-repositories)";

/** For a repository that is on none of the hosts of a GitHub account. */
export function describeNotOnGitHub(repository: Repository, hosts: HostUrls["hosts"]): string {
  return `Signalman connects to GitHub on ${[...hosts].join(", ")}, not to ${repository.host}. ${suggestRemedy(repository)}. ${exclusionAdvice}`;
}

/** For a repository that is not on the server of a Gitea or GitLab account. */
export function describeNotOnServer({ host }: Repository, { name, urls }: { name: HostName; urls: HostUrls }): string {
  return `The repository is on ${host}, but ${name}.apiUrl points to ${urls.webUrl}. If these are the same server, set ${name}.sshHost: ${host}. Otherwise, exclude the GitRepo with spec.gitRepos`;
}

/**
 * The recipe for a host that has no destination type of its own. Such hosts are recognised by their hostnames, or by their paths
 * if they are self-hosted.
 */
export function findHostRecipe({ host, owner }: Repository): { readonly title: string; readonly name: string } | null {
  const recipe = (title: string, name: string) => ({ title, name });
  if (/(?:^|\.)(?:dev\.azure|visualstudio)\.com$/.test(host) || /(?:^|\/)_git$/.test(owner))
    return recipe("Azure DevOps", "azure-devops");
  if (/(?:^|\.)bitbucket\.org$/.test(host)) return recipe("Bitbucket Cloud", "bitbucket-cloud");
  if (/(?:^|\/)scm\//.test(owner) || host.includes("bitbucket")) return recipe("Bitbucket Data Center", "bitbucket-data-center");
  return null;
}

function suggestRemedy(repository: Repository): string {
  const recipe = findHostRecipe(repository);
  if (recipe !== null)
    return `For a status on ${recipe.title}, use the recipe printed by: ${buildShellCommand(["signalman", "recipe", recipe.name])}`;
  return "If that is its SSH host name, set GHE_SSH_HOST, or sshHost next to apiUrl. For other hosts, use a gitea or gitlab destination, or a recipe for Azure DevOps and Bitbucket";
}
