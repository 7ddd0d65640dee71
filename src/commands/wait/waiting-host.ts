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
      403: `GIT_HOST_TOKEN does not have permission to read ${name} (403). Add a scope that allows reading repositories through the API`,
    };
    return { host, hostname: new URL(site.webUrl).hostname, remedies };
  }
  const { apiUrl, webUrl } = ownSite(settings);
  const clients = new TokenClients({ token: gitHubToken, baseUrl: apiUrl, fetch });
  const remedies = {
    401: "GitHub rejected the token (401). Set GITHUB_TOKEN to a token that has not expired. In a workflow, use ${{ github.token }}",
    403: 'The token does not have permission to read commit statuses (403). In a workflow, set "permissions: { statuses: read }" on the job. A fine-grained token needs Commit statuses (read)',
    404: `The repository ${name} does not exist on GitHub, or the token cannot access it. In a workflow of another repository, set GITHUB_TOKEN to a token for ${name}`,
  };
  return { host: gitHubHost(async () => clients), hostname: new URL(webUrl).hostname, remedies };
}
