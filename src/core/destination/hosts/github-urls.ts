import { type HostUrls, addSshHost } from "../host.ts";

/** GitHub's own clouds serve the API on a separate host. A GHES serves it under a path (github-facts §1.11). */
const cloudHost = /^(?:(?:api|www)\.)?(github\.com|[^.]+\.ghe\.com)$/;

/** The URLs of the GitHub whose web pages are at this host: "github.com", "acme.ghe.com", "github.example.com:8443". */
export function getGitHubUrlsByHost(host: string): HostUrls {
  const webHost = host.toLowerCase();
  const cloud = cloudHost.exec(webHost)?.[1];
  if (cloud !== undefined) return { apiUrl: `https://api.${cloud}`, webUrl: `https://${cloud}`, hosts: new Set([cloud]) };
  return { apiUrl: `https://${webHost}/api/v3`, webUrl: `https://${webHost}`, hosts: new Set([webHost.replace(/:\d+$/, "")]) };
}

/** The URLs of the GitHub with this API base. For GitHub's clouds only the host counts, because their API has a fixed address. */
export function getGitHubUrlsByApi(apiUrl: string): HostUrls {
  const { protocol, host, hostname } = new URL(apiUrl);
  if (cloudHost.test(hostname)) return getGitHubUrlsByHost(hostname);
  const webHost = host.replace(/^api\./, "");
  const webHostname = hostname.replace(/^api\./, "");
  return { apiUrl, webUrl: `${protocol}//${webHost}`, hosts: new Set([hostname, webHostname]) };
}

export const gitHubComUrls = getGitHubUrlsByHost("github.com");

export interface GitHubUrlSettings {
  readonly gheHost: string;
  readonly gitHubApiUrl: string;
  readonly gheSshHost?: string;
}

/** The URLs of the GitHub in Signalman's settings. */
export function getOwnGitHubUrls(settings: GitHubUrlSettings): HostUrls {
  return addSshHost(getConfiguredUrls(settings), settings.gheSshHost);
}

function getConfiguredUrls({ gheHost, gitHubApiUrl }: GitHubUrlSettings): HostUrls {
  if (gheHost !== "") return getGitHubUrlsByHost(gheHost);
  if (gitHubApiUrl === "") return gitHubComUrls;
  const urls = getGitHubUrlsByApi(gitHubApiUrl);
  const hasOwnRepositories = cloudHost.test(new URL(gitHubApiUrl).hostname) || gitHubApiUrl.endsWith("/api/v3");
  // Any other base URL is treated as a gateway to github.com.
  return hasOwnRepositories ? urls : { ...urls, hosts: new Set([...gitHubComUrls.hosts, ...urls.hosts]) };
}
