import { limits } from "../../core/limits.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { classifyGitHubError } from "./failure.ts";
import { newOctokit } from "./new-octokit.ts";

/** The connection to GitHub's API for requests that need no credentials. */
export interface AnonymousAccess {
  readonly apiUrl: string;
  readonly fetch: Fetch;
  readonly now: () => number;
}

/** Rejects if GitHub's API does not respond. A 4xx counts as a response: an Enterprise Server may deny anonymous users. */
export async function checkGitHubReachable(access: AnonymousAccess, stopped: AbortSignal): Promise<void> {
  const octokit = await newOctokit({ baseUrl: access.apiUrl, fetch: access.fetch });
  const signal = AbortSignal.any([stopped, AbortSignal.timeout(limits.gitHubRequestMs)]);
  try {
    await octokit.rest.rateLimit.get({ request: { signal } });
  } catch (error) {
    stopped.throwIfAborted();
    const { kind, reason } = classifyGitHubError(error, access.now());
    if (kind !== "lost") return;
    const remedy = "Check HTTPS_PROXY and NO_PROXY, and GHE_HOST if you use GitHub Enterprise";
    throw new Error(`${access.apiUrl} is unreachable: ${reason}. ${remedy}`, { cause: error });
  }
}
