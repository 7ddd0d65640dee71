import type { Clock } from "../../clock/clock.ts";
import { steadyClock } from "../../clock/steady-clock.ts";
import type { HostUrls } from "../../core/destination/host.ts";
import { type HostName, hosts } from "../../core/destination/hosts.ts";
import { ContentEncodingError } from "../../http/content-encoding.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { parseRetryAfter } from "../../http/retry-after.ts";
import type { GitHost, HostedRepository, HostFailure } from "../../ports/git-host.ts";
import { HostResponseError } from "./response-error.ts";
import { NotInstalledError } from "./not-installed-error.ts";
import { type Paging, RestApi } from "./rest-api.ts";
import type { RestCache } from "./rest-cache.ts";
import { withFetchTimeout } from "./timed-fetch.ts";
import { listErrorCauses, formatHostError, isNeverSent, classifyUnsentError } from "./request-errors.ts";
import { getRepositoryPath } from "../../core/destination/pages.ts";
import { describeNotOnServer } from "../../core/destination/no-account.ts";

/** Everything that is specific to one host with a JSON API and a token. */
export interface RestAdapter {
  readonly name: HostName;
  readonly paging: Paging;
  /** How long a write without a response can still take effect. */
  readonly settleMs: number;
  /** The advice to show for a 403. */
  readonly permissionsRemedy: string;
  /** `path`: "acme/shop". */
  open(api: RestApi, path: string): Promise<HostedRepository>;
  /**
   * The response to a GET in commands that send nothing. `posted` returns the bodies that were posted to a path, newest first.
   */
  fakeResponse(url: URL, posted: (path: string) => readonly Readonly<Record<string, unknown>>[]): unknown;
}

interface RestHostOptions {
  readonly urls: HostUrls;
  readonly cache: RestCache;
  readonly connect: (signal: AbortSignal) => Promise<{ readonly token: string; readonly fetch: Fetch }>;
  /** Used for request timeouts. Real time by default. */
  readonly clock?: Clock | undefined;
}

/** GitLab can keep a write waiting for 10 s before it begins. */
const requestTimeoutMs = 20_000;

export function createRestHost(adapter: RestAdapter, { urls, cache, connect, clock = steadyClock }: RestHostOptions): GitHost {
  const { name, paging } = adapter;
  const { title } = hosts[name];
  return {
    title,
    expectsAccess: true,
    async open(repository, signal) {
      if (!urls.hosts.has(repository.host)) throw new NotInstalledError(describeNotOnServer(repository, { name, urls }));
      const { token, fetch } = await connect(signal);
      const api = new RestApi({
        token,
        fetch: withFetchTimeout(fetch, { clock, afterMs: requestTimeoutMs }),
        apiUrl: urls.apiUrl,
        signal,
        cache,
        paging,
      });
      return await adapter.open(api, getRepositoryPath(repository, urls));
    },
    classifyError(error, now) {
      if (error instanceof HostResponseError) return classifyResponse(error, { adapter, urls }, now);
      const cause = listErrorCauses(error).at(-1) ?? error;
      const reason =
        cause instanceof ContentEncodingError
          ? cause.message
          : `${title} at ${urls.webUrl} is unreachable: ${formatHostError(cause)}`;
      const unsent = classifyUnsentError(error, { title, trustRemedy: `Set the CA in ${name}.tls.caSecretRef` }, now);
      return unsent ?? { kind: "lost", mayHaveArrived: !isNeverSent(error), settledMs: now + adapter.settleMs, reason };
    },
  };
}

/** The pause after a 429 without Retry-After. The hosts count requests by the minute. */
const rateLimitPauseMs = 60_000;

function classifyResponse(
  { status, headers, message, meaning }: HostResponseError,
  { adapter, urls }: { adapter: RestAdapter; urls: HostUrls },
  now: number,
): HostFailure {
  const { title } = hosts[adapter.name];
  const reason = `${title} ${status}: ${message}`;
  if (meaning === "unknownCommit")
    return { kind: "refused", status: 422, only: "unknownCommit", reason: `${title} cannot find the commit` };
  if (meaning === "transient" || status === 408) return { kind: "lost", mayHaveArrived: false, settledMs: now, reason };
  if (status >= 500) return { kind: "lost", mayHaveArrived: true, settledMs: now + adapter.settleMs, reason };
  if (status === 429)
    return { kind: "limited", untilMs: parseRetryAfter(headers.get("retry-after") ?? "", now) || now + rateLimitPauseMs, reason };
  const serverHint = `that ${urls.webUrl} is a ${title} server`;
  if (meaning === "wrongServer") {
    const explanation = `The server returned ${status}: ${message}. Check ${serverHint}, and that no login page or proxy is in front of its API`;
    // An ingress can return 404 while the server restarts.
    if (status === 404) return { kind: "lost", mayHaveArrived: false, settledMs: now, reason: explanation };
    // 421 is "Misdirected Request". The server's own status must not be interpreted as a statement about the repository.
    return { kind: "refused", status: 421, reason: explanation };
  }
  if (status === 423 || (status === 403 && /\blocked\b/i.test(message)))
    return { kind: "refused", status, only: "lockedConversation", reason };
  const remedies: Readonly<Record<number, string>> = {
    401: `Check that the token is correct and has not expired, and ${serverHint}`,
    403: adapter.permissionsRemedy,
    404: `Check that the repository exists, that the token's user has access to it, and ${serverHint}`,
  };
  return { kind: "refused", status, reason: status in remedies ? `${reason}. ${remedies[status]}` : reason };
}
