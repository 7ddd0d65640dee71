import type { Octokit } from "@octokit/rest";
import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import { toArray, toObject } from "../../core/fleet/raw-value.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { classifyGitHubError } from "./failure.ts";
import { newOctokit } from "./new-octokit.ts";

/** A token lasts an hour. It is replaced earlier, because a write may wait in a queue after it got the token. */
const tokenRefreshMs = 3_300_000;
/** A new token takes seconds to reach some of GitHub's servers, which reject it until then (github-facts §2.1). */
const tokenPropagationMs = 10_000;

export interface InstallationClientOptions {
  readonly clock: Clock;
  /** The base URL of the REST API. */
  readonly baseUrl: string;
  readonly fetch: Fetch;
  /** Requests a new token from GitHub. It must not use the client that needs the token. */
  readonly createToken: () => Promise<string>;
}

interface Token {
  readonly value: string;
  readonly createdMs: number;
}

/**
 * A client that acts as one installation of an App. It caches the token itself, because Octokit shares a token request among all
 * Apps of the process whose installations have the same ID, even on different servers.
 */
export async function createInstallationClient(options: InstallationClientOptions): Promise<Octokit> {
  const { clock } = options;
  const tokens = new TokenCache(options);
  const octokit = await newOctokit(options);
  octokit.hook.wrap("request", async (request, endpoint) => {
    const signal = endpoint.request?.signal ?? new AbortController().signal;
    for (let tries = 1; ; tries += 1) {
      const token = await tokens.get();
      const isNew = clock.now() - token.createdMs < tokenPropagationMs;
      endpoint.headers.authorization = `token ${token.value}`;
      // A denied request had no effect, so it can be sent again.
      try {
        const response = await request(endpoint);
        if (!isNew || !isForbiddenQuery(response.data)) return response;
      } catch (error) {
        const status = getDeniedStatus(error, clock.now());
        if (status === 401 && !isNew && tries === 1) {
          // The token was revoked before it expired.
          tokens.discard(token);
          continue;
        }
        if (!isNew || (status !== 401 && status !== 403)) throw error;
      }
      await pause({ clock, ms: tries * 1_000, signal });
      signal.throwIfAborted();
    }
  });
  return octokit;
}

/** The token of one installation. Requests that need one at the same time share one request for it. */
class TokenCache {
  readonly #options: InstallationClientOptions;
  #token: Token | null = null;
  #creating: Promise<Token> | null = null;

  constructor(options: InstallationClientOptions) {
    this.#options = options;
  }

  async get(): Promise<Token> {
    if (this.#token !== null && this.#options.clock.now() - this.#token.createdMs < tokenRefreshMs) return this.#token;
    this.#creating ??= this.#create().finally(() => (this.#creating = null));
    return await this.#creating;
  }

  discard(token: Token): void {
    if (this.#token === token) this.#token = null;
  }

  async #create(): Promise<Token> {
    const value = await this.#options.createToken();
    this.#token = { value, createdMs: this.#options.clock.now() };
    return this.#token;
  }
}

/**
 * The status of a rejection that the token may have caused; 0 for any other error, such as a rate limit or a locked conversation.
 */
function getDeniedStatus(error: unknown, now: number): number {
  const failure = classifyGitHubError(error, now);
  return failure.kind === "refused" && failure.only === undefined ? failure.status : 0;
}

/** GraphQL denies a request with the HTTP status 200. */
function isForbiddenQuery(data: unknown): boolean {
  return toArray(toObject(data)["errors"]).some((it) => toObject(it)["type"] === "FORBIDDEN");
}
