import type { Octokit } from "@octokit/rest";
import type { Repository } from "../../core/git/relation.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import type { GitHubClients } from "./clients.ts";
import { toOwnerHeaders } from "./throttled-fetch.ts";
import { newOctokit } from "./new-octokit.ts";

export interface TokenClientsOptions {
  readonly token: string;
  /** The base URL of the REST API. */
  readonly baseUrl: string;
  readonly fetch: Fetch;
}

/** Clients that authenticate with a token instead of an App, through @octokit/rest. */
export class TokenClients implements GitHubClients {
  readonly #options: TokenClientsOptions;
  #client: Octokit | null = null;
  #login = "";

  constructor(options: TokenClientsOptions) {
    this.#options = options;
  }

  async forRepository(): Promise<Octokit> {
    this.#client ??= await newOctokit(this.#options);
    return this.#client;
  }

  async botLogin(repository: Repository, signal: AbortSignal): Promise<string> {
    if (this.#login !== "") return this.#login;
    const octokit = await this.forRepository();
    // GET /user works only with user tokens, and this may be an installation token of a workflow or another App.
    const { viewer } = await octokit.graphql<{ viewer: { login: string } }>("query{viewer{login}}", {
      headers: toOwnerHeaders(repository.owner),
      request: { signal },
    });
    this.#login = viewer.login;
    return this.#login;
  }
}
