import type { Clock } from "../../clock/clock.ts";
import { evictOldest } from "../../core/git/evict-oldest.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

const renamesCachedMax = 1_000;
/** A renamed repository's address is looked up again after this: another repository may have taken the old name. */
export const renameCachedMs = 3_600_000;

/** The path of a renamed repository by id, which stays the same through every rename. */
interface CachedRename {
  readonly path: string;
  readonly untilMs: number;
}

interface Address {
  readonly origin: string;
  /** "" on github.com, "/api/v3" on a GHES. */
  readonly prefix: string;
  /** "/repos/acme/shop" */
  readonly repository: string;
  /** "/statuses/…?per_page=1", "" */
  readonly rest: string;
}

/**
 * A `fetch` that follows repository renames. GitHub redirects the old name to the repository's id, on the same host. That
 * redirect is followed once. If it is permanent, it is cached and later requests use the id (github-facts §1.12). Any other
 * redirect becomes a 421, because following it could send the request and the token to an unintended address.
 */
export function followRenames({ fetch, clock }: { fetch: Fetch; clock: Clock }): Fetch {
  const renames = new Map<string, CachedRename>();
  return async (input, init = {}) => {
    const url = typeof input === "string" ? input : input instanceof URL ? input.href : input.url;
    const address = parseAddress(url);
    const manual: RequestInit = { ...init, redirect: "manual" };
    if (address === null) return rejectRedirect(await fetch(url, manual));
    const key = `${address.origin}${address.prefix}${address.repository}`.toLowerCase();
    const cached = renames.get(key);
    if (cached !== undefined && cached.untilMs > clock.now()) {
      const response = await fetch(`${address.origin}${cached.path}${address.rest}`, manual);
      // The repository is gone, and another repository may have the name now.
      if (response.status === 404) renames.delete(key);
      return rejectRedirect(response);
    }
    const response = await fetch(url, manual);
    const path = getRenamedPath(response, address);
    if (path === null) return rejectRedirect(response);
    await response.body?.cancel();
    renames.delete(key);
    if (isPermanent(response)) renames.set(key, { path, untilMs: clock.now() + renameCachedMs });
    evictOldest(renames, renamesCachedMax);
    return rejectRedirect(await fetch(`${address.origin}${path}${address.rest}`, manual));
  };
}

function parseAddress(url: string): Address | null {
  const parsed = URL.parse(url);
  const [, prefix, repository, rest] = /^((?:\/[^/]+)*?)(\/repos\/[^/]+\/[^/]+)(\/.*)?$/.exec(parsed?.pathname ?? "") ?? [];
  if (parsed === null || prefix === undefined || repository === undefined) return null;
  return { origin: parsed.origin, prefix, repository, rest: `${rest ?? ""}${parsed.search}` };
}

/** "/repositories/123" if the response redirects there, on the same host and below the same base URL. */
function getRenamedPath(response: Response, { origin, prefix }: Address): string | null {
  const to = isRedirect(response) ? URL.parse(response.headers.get("location") ?? "", origin) : null;
  if (to === null || to.origin !== origin || !to.pathname.startsWith(`${prefix}/repositories/`)) return null;
  const id = /^\/repositories\/\d+(?=\/|$)/.exec(to.pathname.slice(prefix.length));
  return id === null ? null : `${prefix}${id[0]}`;
}

/** Turns a redirect or a sign-in page into an error, because Octokit would treat it as a success. */
async function rejectRedirect(response: Response): Promise<Response> {
  if (response.ok && /^text\/html\b/i.test(response.headers.get("content-type") ?? "")) {
    await response.body?.cancel();
    const message = `The server returned ${response.status} with a web page. Check that no login page or proxy is in front of the GitHub API`;
    return Response.json({ message }, { status: 421 });
  }
  if (!isRedirect(response)) return response;
  await response.body?.cancel();
  const host = URL.parse(response.headers.get("location") ?? "")?.host ?? "another URL";
  const message = `GitHub redirects to ${host}, and Signalman does not follow this redirect. Use the repository's current URL`;
  return Response.json({ message }, { status: 421 });
}

function isPermanent({ status }: Response): boolean {
  return status === 301 || status === 308;
}

function isRedirect({ status }: Response): boolean {
  return [301, 302, 303, 307, 308].includes(status);
}
