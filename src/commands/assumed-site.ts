import type { Message } from "../core/message/message.ts";
import { type HostAccount, hostNameOf, siteOf } from "../core/destination/account.ts";
import { gitHubCom, ownSite, siteAtHost, type SiteSettings } from "../core/destination/hosts/github-site.ts";
import type { Site } from "../core/destination/host.ts";

/** Names that other git hosts have: gitlab.com, gitlab.example.com, dev.azure.com, acme.visualstudio.com. */
const otherHost = /(?:^|\.)(?:gitlab|bitbucket|azure|visualstudio|gitea|forgejo|codeberg)(?:\.|$)/;

/**
 * The GitHub that `run` would use for a host's repositories, for commands that send nothing. If the settings name no GitHub, a
 * host that does not match `otherHost` counts as a GHES. So a user can replay a recording without knowing the settings of `run`.
 */
export function assumedSite(settings: SiteSettings, host: string): Site {
  if (settings.gheHost !== "" || settings.gitHubApiUrl !== "") return ownSite(settings);
  return otherHost.test(host) ? gitHubCom : siteAtHost(host);
}

/** Moves the repository of a sample message to the server that the destination writes to. */
export function onItsHost(
  message: Message,
  { settings, account }: { settings: SiteSettings; account: HostAccount | null },
): Message {
  const { webUrl, hosts } = siteOf(account) ?? ownSite(settings);
  if (hosts.has("github.com")) return message;
  const moved = (url: string) => url.replace(gitHubCom.webUrl, webUrl);
  return {
    ...message,
    pages: { host: hostNameOf(account), webUrl },
    gitRepo: { ...message.gitRepo, repo: moved(message.gitRepo.repo) },
    pullRequests: message.pullRequests.map((it) => ({ ...it, url: moved(it.url) })),
  };
}
