import { Octokit } from "@octokit/rest";
import type { HostUrls } from "../../core/destination/host.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { maskedSecret } from "../../secrets/masked-secret.ts";
import { dryRunBotLogin } from "./dry-run-github.ts";
import type { GitHubClients } from "./clients.ts";
import { assertAllowedHost } from "./allowed-hosts.ts";
import { withApiVersion } from "./versioned-fetch.ts";

/** Clients without credentials, for commands that send nothing. */
export function createDryRunClients(fetch: Fetch, getUrls: (host: string) => HostUrls): GitHubClients {
  return {
    async forRepository(repository) {
      const { apiUrl, hosts } = getUrls(repository.host);
      assertAllowedHost(repository, hosts);
      return new Octokit({ baseUrl: apiUrl, auth: maskedSecret, request: { fetch: withApiVersion(fetch) } });
    },
    botLogin: async () => dryRunBotLogin,
  };
}
