import { type HostAccount, hostNameOf, siteOf } from "../core/destination/account.ts";
import type { Site } from "../core/destination/host.ts";
import type { GitHost, HostGit } from "../ports/git-host.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import { connectHosts } from "./connect-hosts.ts";
import { assumedClients } from "./github/assumed-clients.ts";
import { AssumedGitHub } from "./github/assumed-github.ts";
import { dialects } from "./index.ts";
import { AssumedServer } from "./shared/assumed-server.ts";
import { type HostWrite, observedFetch } from "./shared/observed-fetch.ts";

interface Assuming {
  /** The server that Signalman's own account would use for a host's repositories. */
  readonly ownSiteOf: (host: string) => Site;
  readonly onWrite: (write: HostWrite) => void;
}

/** The hosts as `replay` and `render` assume them: every write succeeds, and nothing leaves the process. */
export class AssumedHosts {
  readonly #github = new AssumedGitHub();
  readonly #server = new AssumedServer();

  of(account: HostAccount | null, { ownSiteOf, onWrite }: Assuming): GitHost {
    const name = hostNameOf(account);
    const fetch = observedFetch(name === "github" ? this.#github.fetch : this.#server.fetchAs(dialects[name]), onWrite);
    const host = connectHosts({
      gitHubClients: async () => assumedClients(fetch, (host) => siteOf(account) ?? ownSiteOf(host)),
      fetchTrusting: () => fetch,
      secret: async () => maskedSecret,
      now: () => 0,
    })(account);
    return {
      ...host,
      async open(repository, signal) {
        const hosted = await host.open(repository, signal);
        // No file is known. An empty list would say that the commit changed nothing.
        const git: HostGit = { ...hosted.git, diff: async () => null, remembering: () => git };
        return { ...hosted, git };
      },
    };
  }
}
