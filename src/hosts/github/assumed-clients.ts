import { Octokit } from "@octokit/rest";
import type { Site } from "../../core/destination/host.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { maskedSecret } from "../../secrets/masked-secret.ts";
import { assumedBotLogin } from "./assumed-github.ts";
import type { GitHubClients } from "./clients.ts";
import { checkHost } from "./one-host.ts";
import { versionedFetch } from "./versioned-fetch.ts";

/** Clients without credentials, for commands that send nothing. */
export function assumedClients(fetch: Fetch, siteOf: (host: string) => Site): GitHubClients {
  return {
    async forRepository(repository) {
      const { apiUrl, hosts } = siteOf(repository.host);
      checkHost(repository, hosts);
      return new Octokit({ baseUrl: apiUrl, auth: maskedSecret, request: { fetch: versionedFetch(fetch) } });
    },
    botLogin: async () => assumedBotLogin,
  };
}
