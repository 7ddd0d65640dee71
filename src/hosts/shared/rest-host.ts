import type { Clock } from "../../clock/clock.ts";
import { steadyClock } from "../../clock/steady-clock.ts";
import type { Site } from "../../core/destination/host.ts";
import { type HostName, hosts } from "../../core/destination/hosts.ts";
import { ContentEncodingError } from "../../http/content-encoding.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { retryAfterUntil } from "../../http/retry-after.ts";
import type { GitHost, HostedRepository, HostFailure } from "../../ports/git-host.ts";
import { AnswerError } from "./answer-error.ts";
import { NotInstalledError } from "./not-installed-error.ts";
import { type Paging, RestApi } from "./rest-api.ts";
import type { RestMemory } from "./rest-memory.ts";
import { timedFetch } from "./timed-fetch.ts";
import { causes, errorText, isNeverSent, unsentFailure } from "./unanswered.ts";
import { pathOf } from "../../core/destination/pages.ts";
import { notOnServerText } from "../../core/destination/no-account.ts";

/** All that is particular to a host with a JSON API and a token. */
export interface Dialect {
  readonly name: HostName;
  readonly paging: Paging;
  /** How long a write without an answer can still take effect. */
  readonly settleMs: number;
  /** The remedy for a 403. */
  readonly rights: string;
  /** `path`: "acme/shop". */
  open(api: RestApi, path: string): Promise<HostedRepository>;
  /** The answer to a GET in commands that send nothing. `posted` has the bodies that were posted to a path, newest first. */
  assume(url: URL, posted: (path: string) => readonly Readonly<Record<string, unknown>>[]): unknown;
}

interface Server {
  readonly site: Site;
  readonly memory: RestMemory;
  readonly connect: (signal: AbortSignal) => Promise<{ readonly token: string; readonly fetch: Fetch }>;
  /** Ends requests that take too long. Real time by default. */
  readonly clock?: Clock | undefined;
}

/** GitLab can keep a write waiting for 10 s before it begins. */
const requestMs = 20_000;

export function restHost(dialect: Dialect, { site, memory, connect, clock = steadyClock }: Server): GitHost {
  const { name, paging } = dialect;
  const { title } = hosts[name];
  return {
    title,
    expectsAccess: true,
    async open(repository, signal) {
      if (!site.hosts.has(repository.host)) throw new NotInstalledError(notOnServerText(repository, { name, site }));
      const { token, fetch } = await connect(signal);
      const api = new RestApi({
        token,
        fetch: timedFetch(fetch, { clock, afterMs: requestMs }),
        apiUrl: site.apiUrl,
        signal,
        memory,
        paging,
      });
      return await dialect.open(api, pathOf(repository, site));
    },
    failureOf(error, now) {
      if (error instanceof AnswerError) return answerFailure(error, { dialect, site }, now);
      const cause = causes(error).at(-1) ?? error;
      const reason =
        cause instanceof ContentEncodingError ? cause.message : `${title} at ${site.webUrl} is unreachable: ${errorText(cause)}`;
      const unsent = unsentFailure(error, { title, trustRemedy: `Set the CA in ${name}.tls.caSecretRef` }, now);
      return unsent ?? { kind: "lost", mayHaveArrived: !isNeverSent(error), settledMs: now + dialect.settleMs, reason };
    },
  };
}

/** The pause after a 429 without Retry-After. The hosts count requests by the minute. */
const limitedMs = 60_000;

function answerFailure(
  { status, headers, message, meaning }: AnswerError,
  { dialect, site }: { dialect: Dialect; site: Site },
  now: number,
): HostFailure {
  const { title } = hosts[dialect.name];
  const reason = `${title} ${status}: ${message}`;
  if (meaning === "unknownCommit")
    return { kind: "refused", status: 422, only: "unknownCommit", reason: `${title} cannot find the commit` };
  if (meaning === "passing" || status === 408) return { kind: "lost", mayHaveArrived: false, settledMs: now, reason };
  if (status >= 500) return { kind: "lost", mayHaveArrived: true, settledMs: now + dialect.settleMs, reason };
  if (status === 429)
    return { kind: "limited", untilMs: retryAfterUntil(headers.get("retry-after") ?? "", now) || now + limitedMs, reason };
  const isThere = `that ${site.webUrl} is a ${title} server`;
  if (meaning === "foreign") {
    const said = `The server returned ${status}: ${message}. Check ${isThere}, and that no login page or proxy is in front of its API`;
    // An ingress can answer 404 while the server restarts.
    if (status === 404) return { kind: "lost", mayHaveArrived: false, settledMs: now, reason: said };
    // 421 is "Misdirected Request". The server's own status says nothing about a repository.
    return { kind: "refused", status: 421, reason: said };
  }
  if (status === 423 || (status === 403 && /\blocked\b/i.test(message)))
    return { kind: "refused", status, only: "lockedConversation", reason };
  const remedies: Readonly<Record<number, string>> = {
    401: `Check that the token is correct and has not expired, and ${isThere}`,
    403: dialect.rights,
    404: `Check that the repository exists, that the token's user has access to it, and ${isThere}`,
  };
  return { kind: "refused", status, reason: status in remedies ? `${reason}. ${remedies[status]}` : reason };
}
