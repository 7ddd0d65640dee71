import type { Clock } from "../clock/clock.ts";
import { type HostAccount, getAccountHostName, getAccountUrls } from "../core/destination/account.ts";
import { evictOldest } from "../core/git/evict-oldest.ts";
import type { GuardedFetchFactory } from "../http/guarded-fetch.ts";
import type { GitHost } from "../ports/git-host.ts";
import { validateCertificates } from "../secrets/tls-identity.ts";
import { type SecretSource, ValidatingSecretReader } from "../secrets/secret-reader.ts";
import type { GitHubClients } from "./github/clients.ts";
import { createGitHubHost } from "./github/github-host.ts";
import type { BranchHeadCache } from "./github/git.ts";
import { restAdapters } from "./index.ts";
import { RestCache } from "./shared/rest-cache.ts";
import { createRestHost } from "./shared/rest-host.ts";
import { validateToken } from "./shared/validate-token.ts";

/** Returns the host of an account; null means Signalman's own account. Nothing is read or connected before `open`. */
export type HostResolver = (account: HostAccount | null) => GitHost;

export interface HostConnections extends SecretSource {
  readonly gitHubClients: (account: HostAccount | null, signal: AbortSignal) => Promise<GitHubClients>;
  readonly fetchTrusting: GuardedFetchFactory;
  readonly now: () => number;
  /** Used for request timeouts. Real time by default. */
  readonly clock?: Clock;
}

/** The number of GitHub servers whose branch heads are cached. An evicted head costs one request of the rate limit. */
const serversCachedMax = 100;

export function connectHosts(connections: HostConnections): HostResolver {
  const { gitHubClients, fetchTrusting, now } = connections;
  // Each server has its own cache, because another server could return a false head with the real ETag.
  const headsByServer = new Map<string, BranchHeadCache>();
  const getHeadCache = (apiUrl = "") => {
    const heads: BranchHeadCache = headsByServer.get(apiUrl) ?? new Map();
    evictOldest(headsByServer.set(apiUrl, heads), serversCachedMax);
    return heads;
  };
  const cache = new RestCache(now);
  return (account) => {
    const name = getAccountHostName(account);
    if (name === "github") return createGitHubHost((signal) => gitHubClients(account, signal), getHeadCache(account?.apiUrl));
    const urls = getAccountUrls(account);
    if (urls === null || account?.credentials.kind !== "token") throw new Error(`${name} passed validation without a token`);
    const { ca, credentials } = account;
    const connect = async (signal: AbortSignal) => {
      const secrets = new ValidatingSecretReader(connections, signal);
      const fetch = fetchTrusting(ca === undefined ? null : await secrets.read(ca, validateCertificates), account);
      return { fetch, token: await secrets.read(credentials.token, validateToken) };
    };
    return createRestHost(restAdapters[name], { urls, cache, connect, clock: connections.clock });
  };
}
