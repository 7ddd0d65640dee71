import type { Clock } from "../../clock/clock.ts";
import { forgetOldest } from "../../core/git/forget-oldest.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

const renamesKnownMax = 1_000;
/** A renamed repository's address is looked up again after this: another repository may have taken the old name. */
export const renameKnownMs = 3_600_000;

/** The path of a renamed repository by id, which stays the same through every rename. */
interface KnownRename {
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
export function followedFetch({ fetch, clock }: { fetch: Fetch; clock: Clock }): Fetch {
  const renames = new Map<string, KnownRename>();
  return async (input, init = {}) => {
    const url = typeof input === "string" ? input : input instanceof URL ? input.href : input.url;
    const address = addressOf(url);
    const manual: RequestInit = { ...init, redirect: "manual" };
    if (address === null) return notFollowed(await fetch(url, manual));
    const key = `${address.origin}${address.prefix}${address.repository}`.toLowerCase();
    const known = renames.get(key);
    if (known !== undefined && known.untilMs > clock.now()) {
      const answer = await fetch(`${address.origin}${known.path}${address.rest}`, manual);
      // The repository is gone, and another repository may have the name now.
      if (answer.status === 404) renames.delete(key);
      return notFollowed(answer);
    }
    const answer = await fetch(url, manual);
    const path = renamedPath(answer, address);
    if (path === null) return notFollowed(answer);
    await answer.body?.cancel();
    renames.delete(key);
    if (isPermanent(answer)) renames.set(key, { path, untilMs: clock.now() + renameKnownMs });
    forgetOldest(renames, renamesKnownMax);
    return notFollowed(await fetch(`${address.origin}${path}${address.rest}`, manual));
  };
}

function addressOf(url: string): Address | null {
  const parsed = URL.parse(url);
  const [, prefix, repository, rest] = /^((?:\/[^/]+)*?)(\/repos\/[^/]+\/[^/]+)(\/.*)?$/.exec(parsed?.pathname ?? "") ?? [];
  if (parsed === null || prefix === undefined || repository === undefined) return null;
  return { origin: parsed.origin, prefix, repository, rest: `${rest ?? ""}${parsed.search}` };
}

/** "/repositories/123" if the answer sends us there, on the same host and below the same base. */
function renamedPath(answer: Response, { origin, prefix }: Address): string | null {
  const to = isRedirect(answer) ? URL.parse(answer.headers.get("location") ?? "", origin) : null;
  if (to === null || to.origin !== origin || !to.pathname.startsWith(`${prefix}/repositories/`)) return null;
  const id = /^\/repositories\/\d+(?=\/|$)/.exec(to.pathname.slice(prefix.length));
  return id === null ? null : `${prefix}${id[0]}`;
}

/** Turns a redirect or a sign-in page into an error, because Octokit would treat it as a success. */
async function notFollowed(answer: Response): Promise<Response> {
  if (answer.ok && /^text\/html\b/i.test(answer.headers.get("content-type") ?? "")) {
    await answer.body?.cancel();
    const message = `The server returned ${answer.status} with a web page. Check that no login page or proxy is in front of the GitHub API`;
    return Response.json({ message }, { status: 421 });
  }
  if (!isRedirect(answer)) return answer;
  await answer.body?.cancel();
  const host = URL.parse(answer.headers.get("location") ?? "")?.host ?? "another URL";
  const message = `GitHub redirects to ${host}, and Signalman does not follow this redirect. Use the repository's current URL`;
  return Response.json({ message }, { status: 421 });
}

function isPermanent({ status }: Response): boolean {
  return status === 301 || status === 308;
}

function isRedirect({ status }: Response): boolean {
  return [301, 302, 303, 307, 308].includes(status);
}
