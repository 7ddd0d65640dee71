import { systemClock } from "../../clock/system-clock.ts";
import { hosts } from "../../core/destination/hosts.ts";
import { getOwnGitHubUrls, type GitHubUrlSettings } from "../../core/destination/hosts/github-urls.ts";
import { createGitHubHost } from "../../hosts/github/github-host.ts";
import { TokenClients } from "../../hosts/github/token-clients.ts";
import { restAdapters } from "../../hosts/index.ts";
import { createRestHost } from "../../hosts/shared/rest-host.ts";
import { RestCache } from "../../hosts/shared/rest-cache.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import type { GitHost } from "../../ports/git-host.ts";
import type { Settings } from "../../settings/settings.ts";
import { createPollingFetch } from "./polling-fetch.ts";

export interface WaitHost {
  readonly host: GitHost;
  readonly hostname: string;
  /** Texts for HTTP statuses whose usual remedy is meant for `run`, and not for a workflow. */
  readonly remedies: Readonly<Record<number, string>>;
}

type HostSettings = GitHubUrlSettings & Pick<Settings, "gitHost" | "gitHostUrl" | "gitHostToken" | "gitHubToken" | "repository">;

/** The host that `wait` reads. GitHub has its own variable for the token, so that a workflow's token goes to no other host. */
export function createWaitHost(settings: HostSettings, ownFetch: Fetch): WaitHost {
  const { gitHost, gitHostUrl, gitHostToken, gitHubToken, repository } = settings;
  const fetch = createPollingFetch(ownFetch);
  const name = `${repository?.owner}/${repository?.name}`;
  if (gitHost !== "github") {
    const urls = hosts[gitHost].getUrls(gitHostUrl);
    const cache = new RestCache(() => systemClock.now());
    const host = createRestHost(restAdapters[gitHost], {
      urls,
      cache,
      connect: async () => ({ token: gitHostToken.trim(), fetch }),
    });
    const remedies = {
      403: `GIT_HOST_TOKEN does not have permission to read ${name} (403). Add a scope that allows reading repositories through the API`,
    };
    return { host, hostname: new URL(urls.webUrl).hostname, remedies };
  }
  const { apiUrl, webUrl } = getOwnGitHubUrls(settings);
  const clients = new TokenClients({ token: gitHubToken, baseUrl: apiUrl, fetch });
  const remedies = {
    401: "GitHub rejected the token (401). Set GITHUB_TOKEN to a token that has not expired. In a workflow, use ${{ github.token }}",
    403: 'The token does not have permission to read commit statuses (403). In a workflow, set "permissions: { statuses: read }" on the job. A fine-grained token needs Commit statuses (read)',
    404: `The repository ${name} does not exist on GitHub, or the token cannot access it. In a workflow of another repository, set GITHUB_TOKEN to a token for ${name}`,
  };
  return { host: createGitHubHost(async () => clients), hostname: new URL(webUrl).hostname, remedies };
}
