import { systemClock } from "../../clock/system-clock.ts";
import { hosts } from "../../core/destination/hosts.ts";
import { ownSite, type SiteSettings } from "../../core/destination/hosts/github-site.ts";
import { gitHubHost } from "../../hosts/github/github-host.ts";
import { TokenClients } from "../../hosts/github/token-clients.ts";
import { dialects } from "../../hosts/index.ts";
import { restHost } from "../../hosts/shared/rest-host.ts";
import { RestMemory } from "../../hosts/shared/rest-memory.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import type { GitHost } from "../../ports/git-host.ts";
import type { Settings } from "../../settings/settings.ts";
import { pollingFetch } from "./polling-fetch.ts";

export interface WaitingHost {
  readonly host: GitHost;
  readonly hostname: string;
  /** Texts for HTTP statuses whose usual remedy is meant for `run`, and not for a workflow. */
  readonly remedies: Readonly<Record<number, string>>;
}

type HostSettings = SiteSettings & Pick<Settings, "gitHost" | "gitHostUrl" | "gitHostToken" | "gitHubToken" | "repository">;

/** The host that `wait` reads. GitHub has its own variable for the token, so that a workflow's token goes to no other host. */
export function waitingHost(settings: HostSettings, ownFetch: Fetch): WaitingHost {
  const { gitHost, gitHostUrl, gitHostToken, gitHubToken, repository } = settings;
  const fetch = pollingFetch(ownFetch);
  const name = `${repository?.owner}/${repository?.name}`;
  if (gitHost !== "github") {
    const site = hosts[gitHost].siteOf(gitHostUrl);
    const memory = new RestMemory(() => systemClock.now());
    const host = restHost(dialects[gitHost], { site, memory, connect: async () => ({ token: gitHostToken.trim(), fetch }) });
    const remedies = {
      403: `GIT_HOST_TOKEN may not read ${name} (403). Give it a scope that reads repositories through the API`,
    };
    return { host, hostname: new URL(site.webUrl).hostname, remedies };
  }
  const { apiUrl, webUrl } = ownSite(settings);
  const clients = new TokenClients({ token: gitHubToken, baseUrl: apiUrl, fetch });
  const remedies = {
    401: "GitHub rejected the token (401). Set GITHUB_TOKEN to one that has not expired; in a workflow to ${{ github.token }}",
    403: 'The token may not read commit statuses (403). In a workflow give the job "permissions: { statuses: read }"; a fine-grained token needs Commit statuses (read)',
    404: `GitHub has no repository ${name}, or the token may not see it. In another repository's workflow GITHUB_TOKEN needs to be a token for ${name}`,
  };
  return { host: gitHubHost(async () => clients), hostname: new URL(webUrl).hostname, remedies };
}
