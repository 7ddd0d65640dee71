import type { Message } from "../core/message/message.ts";
import type { GitHubAccount } from "../core/notification/git-hub-account.ts";
import { gitHubCom, type GitHubSite, ownSite, siteAtHost, siteOfApi } from "../core/notification/git-hub-site.ts";
import type { Settings } from "../settings/settings.ts";

export type GitHubSettings = Pick<Settings, "gheHost" | "gitHubApiUrl">;

/** Names that other git hosts have: gitlab.com, gitlab.example.com, dev.azure.com, acme.visualstudio.com. */
const otherHost = /(?:^|\.)(?:gitlab|bitbucket|azure|visualstudio|gitea|forgejo|codeberg)(?:\.|$)/;

/**
 * The GitHub that `run` would use for a host's repositories, for commands that send nothing. If the settings name no GitHub, a
 * host that does not match `otherHost` counts as a GHES. So a user can replay a recording without knowing the settings of `run`.
 */
export function assumedSite(settings: GitHubSettings, host: string): GitHubSite {
  if (settings.gheHost !== "" || settings.gitHubApiUrl !== "") return ownSite(settings);
  return otherHost.test(host) ? gitHubCom : siteAtHost(host);
}

/** Moves the repository of a sample message to the GitHub that the destination writes to. */
export function onItsGitHub(
  message: Message,
  { settings, account }: { settings: GitHubSettings; account: GitHubAccount | null },
): Message {
  const { webUrl, hosts } = account === null || account.apiUrl === "" ? ownSite(settings) : siteOfApi(account.apiUrl);
  if (hosts.has("github.com")) return message;
  const moved = (url: string) => url.replace(gitHubCom.webUrl, webUrl);
  return {
    ...message,
    gitRepo: { ...message.gitRepo, repo: moved(message.gitRepo.repo) },
    pullRequests: message.pullRequests.map((it) => ({ ...it, url: moved(it.url) })),
  };
}
