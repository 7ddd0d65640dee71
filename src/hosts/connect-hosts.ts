import type { Clock } from "../clock/clock.ts";
import { type HostAccount, hostNameOf, siteOf } from "../core/destination/account.ts";
import { forgetOldest } from "../core/git/forget-oldest.ts";
import type { FetchTrusting } from "../http/guarded-fetch.ts";
import type { GitHost } from "../ports/git-host.ts";
import { certificates } from "../secrets/tls-identity.ts";
import { type SecretSource, UsableSecrets } from "../secrets/usable-secrets.ts";
import type { GitHubClients } from "./github/clients.ts";
import { gitHubHost } from "./github/github-host.ts";
import type { KnownHeads } from "./github/git.ts";
import { dialects } from "./index.ts";
import { RestMemory } from "./shared/rest-memory.ts";
import { restHost } from "./shared/rest-host.ts";
import { usableToken } from "./shared/usable-token.ts";

/** The host of an account; null: Signalman's own. Nothing is read or connected before `open`. */
export type HostOf = (account: HostAccount | null) => GitHost;

export interface HostConnections extends SecretSource {
  readonly gitHubClients: (account: HostAccount | null, signal: AbortSignal) => Promise<GitHubClients>;
  readonly fetchTrusting: FetchTrusting;
  readonly now: () => number;
  /** Ends requests that take too long. Real time by default. */
  readonly clock?: Clock;
}

/** GitHub servers whose branch heads are remembered. A forgotten head costs one request of the rate limit. */
const serversKnownMax = 100;

export function connectHosts(connections: HostConnections): HostOf {
  const { gitHubClients, fetchTrusting, now } = connections;
  // Each server has its own heads: another one could give a false head with the true ETag.
  const headsByServer = new Map<string, KnownHeads>();
  const headsAt = (apiUrl = "") => {
    const heads: KnownHeads = headsByServer.get(apiUrl) ?? new Map();
    forgetOldest(headsByServer.set(apiUrl, heads), serversKnownMax);
    return heads;
  };
  const memory = new RestMemory(now);
  return (account) => {
    const name = hostNameOf(account);
    if (name === "github") return gitHubHost((signal) => gitHubClients(account, signal), headsAt(account?.apiUrl));
    const site = siteOf(account);
    if (site === null || account?.credentials.kind !== "token") throw new Error(`${name} passed validation without a token`);
    const { ca, credentials } = account;
    const connect = async (signal: AbortSignal) => {
      const secrets = new UsableSecrets(connections, signal);
      const fetch = fetchTrusting(ca === undefined ? null : await secrets.read(ca, certificates));
      return { fetch, token: await secrets.read(credentials.token, usableToken) };
    };
    return restHost(dialects[name], { site, memory, connect, clock: connections.clock });
  };
}
