import type { Message } from "../core/message/message.ts";
import { type HostAccount, getAccountHostName, getAccountUrls } from "../core/destination/account.ts";
import {
  gitHubComUrls,
  getOwnGitHubUrls,
  getGitHubUrlsByHost,
  type GitHubUrlSettings,
} from "../core/destination/hosts/github-urls.ts";
import type { HostUrls } from "../core/destination/host.ts";

/** Names that other git hosts have: gitlab.com, gitlab.example.com, dev.azure.com, acme.visualstudio.com. */
const nonGitHubHost = /(?:^|\.)(?:gitlab|bitbucket|azure|visualstudio|gitea|forgejo|codeberg)(?:\.|$)/;

/**
 * The GitHub that `run` would use for a host's repositories, for commands that send nothing. If the settings name no GitHub, a
 * host that does not match `nonGitHubHost` counts as GitHub Enterprise Server. So a user can replay a recording without the
 * settings of `run`.
 */
export function guessGitHubUrls(settings: GitHubUrlSettings, host: string): HostUrls {
  if (settings.gheHost !== "" || settings.gitHubApiUrl !== "") return getOwnGitHubUrls(settings);
  return nonGitHubHost.test(host) ? gitHubComUrls : getGitHubUrlsByHost(host);
}

/** Moves the repository of a sample message to the server that the destination writes to. */
export function moveSampleToHost(
  message: Message,
  { settings, account }: { settings: GitHubUrlSettings; account: HostAccount | null },
): Message {
  const { webUrl, hosts } = getAccountUrls(account) ?? getOwnGitHubUrls(settings);
  if (hosts.has("github.com")) return message;
  const replaceWebUrl = (url: string) => url.replace(gitHubComUrls.webUrl, webUrl);
  return {
    ...message,
    pages: { host: getAccountHostName(account), webUrl },
    gitRepo: { ...message.gitRepo, repo: replaceWebUrl(message.gitRepo.repo) },
    pullRequests: message.pullRequests.map((it) => ({ ...it, url: replaceWebUrl(it.url) })),
  };
}
