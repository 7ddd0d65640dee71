import { type HostAccount, getAccountHostName, getAccountUrls } from "../core/destination/account.ts";
import type { HostUrls } from "../core/destination/host.ts";
import type { GitHost, HostGit } from "../ports/git-host.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import { connectHosts } from "./connect-hosts.ts";
import { createDryRunClients } from "./github/dry-run-clients.ts";
import { DryRunGitHub } from "./github/dry-run-github.ts";
import { restAdapters } from "./index.ts";
import { DryRunServer } from "./shared/dry-run-server.ts";
import { type HostWrite, observeWrites } from "./shared/observed-fetch.ts";

interface DryRunOptions {
  /** The server that Signalman's own account would use for a host's repositories. */
  readonly getOwnUrls: (host: string) => HostUrls;
  readonly onWrite: (write: HostWrite) => void;
}

/** Fake git hosts for `replay` and `render`: every write succeeds, and no request leaves the process. */
export class DryRunHosts {
  readonly #github = new DryRunGitHub();
  readonly #server = new DryRunServer();
  #hasAssumedPrivate = false;

  /** A note for the user if a request depends on the visibility of a repository, which a dry run cannot read. */
  listAssumptions(): readonly string[] {
    if (!this.#hasAssumedPrivate) return [];
    return ["the errors are shown as for a private repository. Any other gets them as with errors: allowlist."];
  }

  getHost(account: HostAccount | null, { getOwnUrls, onWrite }: DryRunOptions): GitHost {
    const name = getAccountHostName(account);
    const fetch = observeWrites(name === "github" ? this.#github.fetch : this.#server.createFetch(restAdapters[name]), onWrite);
    const host = connectHosts({
      gitHubClients: async () => createDryRunClients(fetch, (host) => getAccountUrls(account) ?? getOwnUrls(host)),
      fetchTrusting: () => fetch,
      readSecret: async () => maskedSecret,
      now: () => 0,
    })(account);
    const isPrivate = async () => {
      this.#hasAssumedPrivate = true;
      return true;
    };
    return {
      ...host,
      async open(repository, signal) {
        const hosted = await host.open(repository, signal);
        // The changed files are unknown. An empty list would mean that the commit changed nothing.
        const git: HostGit = { ...hosted.git, diff: async () => null, withCache: () => git };
        return { ...hosted, git, isPrivate };
      },
    };
  }
}
