import { type Site, withSshHost } from "../host.ts";

/** GitHub's own clouds serve the API on a separate host. A GHES serves it under a path (github-facts §1.11). */
const cloudHost = /^(?:(?:api|www)\.)?(github\.com|[^.]+\.ghe\.com)$/;

/** The GitHub whose web pages are at this host: "github.com", "acme.ghe.com", "github.example.com:8443". */
export function siteAtHost(host: string): Site {
  const seen = host.toLowerCase();
  const cloud = cloudHost.exec(seen)?.[1];
  if (cloud !== undefined) return { apiUrl: `https://api.${cloud}`, webUrl: `https://${cloud}`, hosts: new Set([cloud]) };
  return { apiUrl: `https://${seen}/api/v3`, webUrl: `https://${seen}`, hosts: new Set([seen.replace(/:\d+$/, "")]) };
}

/** The GitHub with this API base. For GitHub's clouds only the host counts, because their API has a fixed address. */
export function siteOfApi(apiUrl: string): Site {
  const { protocol, host, hostname } = new URL(apiUrl);
  if (cloudHost.test(hostname)) return siteAtHost(hostname);
  const [seen, seenName] = [host, hostname].map((it) => it.replace(/^api\./, "")) as [string, string];
  return { apiUrl, webUrl: `${protocol}//${seen}`, hosts: new Set([hostname, seenName]) };
}

export const gitHubCom = siteAtHost("github.com");

export interface SiteSettings {
  readonly gheHost: string;
  readonly gitHubApiUrl: string;
  readonly gheSshHost?: string;
}

/** Signalman's own GitHub, from its settings. */
export function ownSite(settings: SiteSettings): Site {
  return withSshHost(namedSite(settings), settings.gheSshHost);
}

function namedSite({ gheHost, gitHubApiUrl }: SiteSettings): Site {
  if (gheHost !== "") return siteAtHost(gheHost);
  if (gitHubApiUrl === "") return gitHubCom;
  const site = siteOfApi(gitHubApiUrl);
  const hasOwnRepositories = cloudHost.test(new URL(gitHubApiUrl).hostname) || gitHubApiUrl.endsWith("/api/v3");
  // Any other base URL is treated as a gateway to github.com.
  return hasOwnRepositories ? site : { ...site, hosts: new Set([...gitHubCom.hosts, ...site.hosts]) };
}
