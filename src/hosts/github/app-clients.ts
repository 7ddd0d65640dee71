import type { Octokit } from "@octokit/rest";
import type { Probot } from "probot";
import { exclusionAdvice } from "../../core/destination/no-account.ts";
import { evictOldest } from "../../core/git/evict-oldest.ts";
import { getRepositoryKey } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { createInstallationClient, type InstallationClientOptions } from "./installation-client.ts";
import { getOctokitStatus } from "./error-status.ts";

export interface AppClientsOptions extends Omit<InstallationClientOptions, "createToken"> {
  /** Called if the App is not installed on a requested repository. */
  readonly onMissing?: (repository: Repository) => void;
}

/**
 * Clients for a GitHub App's installations. Probot signs the App's own requests. A repository's installation is looked up once,
 * and again after GitHub denies a request. Without webhooks, that is the only sign that an installation was removed.
 */
export class AppClients implements GitHubClients {
  readonly #probot: Probot;
  /** Repository → the lookup of its installation id; at most `limits.cachedInstallationsMax`. */
  readonly #installations = new Map<string, Promise<number>>();
  /** The repositories that have been looked up. Every client's token was created after those lookups. */
  readonly #lookedUp = new Map<string, true>();
  /** Installation → its client. */
  readonly #octokits = new Map<number, Promise<Octokit>>();
  readonly #options: AppClientsOptions;
  #login: Promise<string> | null = null;

  /** `probot` must be ready, or its log is null (github-facts §2.1). */
  constructor(probot: Probot, options: AppClientsOptions) {
    this.#probot = probot;
    this.#options = options;
  }

  async forRepository(repository: Repository, signal: AbortSignal): Promise<Octokit> {
    const key = getRepositoryKey(repository);
    let lookup = this.#installations.get(key);
    if (lookup === undefined) {
      lookup = this.#lookUp(repository, signal);
      this.#installations.set(key, lookup);
      lookup.catch((error: unknown) => {
        this.#installations.delete(key);
        if (error instanceof NotInstalledError) this.#options.onMissing?.(repository);
      });
      evictOldest(this.#installations, limits.cachedInstallationsMax);
    }
    const id = await lookup;
    let octokit = this.#octokits.get(id);
    if (octokit === undefined) {
      octokit = this.#connect(id);
      this.#octokits.set(id, octokit);
      octokit.catch(() => this.#octokits.delete(id));
    }
    return await octokit;
  }

  async botLogin(_: Repository, signal: AbortSignal): Promise<string> {
    const lookup = this.#login ?? this.#fetchLogin(signal);
    this.#login = lookup;
    lookup.catch(() => {
      this.#login = null;
    });
    return await lookup;
  }

  /** Clears the cached installations, after an installation was added, removed or changed. */
  clear(): void {
    this.#installations.clear();
    this.#octokits.clear();
  }

  async #fetchLogin(signal: AbortSignal): Promise<string> {
    const app = await this.#probot.auth();
    const { data } = await app.rest.apps.getAuthenticated({ request: { signal } });
    if (data?.slug === undefined) throw new Error("GitHub did not return the GitHub App's name");
    return `${data.slug}[bot]`;
  }

  /** A token for selected repositories may not cover one that was selected later. So a new repository gets a new token. */
  async #lookUp(repository: Repository, signal: AbortSignal): Promise<number> {
    const { id, hasSelection } = await this.findInstallation(repository, signal);
    const key = getRepositoryKey(repository);
    if (hasSelection && !this.#lookedUp.has(key)) this.#octokits.delete(id);
    this.#lookedUp.set(key, true);
    evictOldest(this.#lookedUp, limits.cachedInstallationsMax);
    return id;
  }

  /** `hasSelection`: it covers only selected repositories. Throws NotInstalledError, or Octokit's RequestError. */
  async findInstallation({ owner, name }: Repository, signal: AbortSignal): Promise<{ id: number; hasSelection: boolean }> {
    const app = await this.#probot.auth();
    try {
      const { data } = await app.rest.apps.getRepoInstallation({ owner, repo: name, request: { signal } });
      if (!Number.isSafeInteger(data.id) || data.id <= 0)
        throw new Error(`GitHub returned no installation ID for ${owner}/${name}`);
      return { id: data.id, hasSelection: data.repository_selection === "selected" };
    } catch (error) {
      if (getOctokitStatus(error) !== 404) throw error;
      const remedy =
        `Install it there. If the GitHub App is private and ${owner} does not own it, ` +
        "first make it public or internal, or use a second GitHub App with auth.appSecretRef (docs/reference/install.md#several-organizations)";
      throw new NotInstalledError(`the GitHub App is not installed on ${owner}/${name}. ${remedy}. ${exclusionAdvice}`, {
        cause: error,
      });
    }
  }

  async #connect(id: number): Promise<Octokit> {
    const octokit = await createInstallationClient({ ...this.#options, createToken: () => this.#createToken(id) });
    octokit.hook.wrap("request", async (request, options) => {
      try {
        return await request(options);
      } catch (error) {
        const status = getOctokitStatus(error);
        // A 404 usually means an unknown commit, but the App may also have been removed from the repository.
        if (status === 404) this.#evictRepository(options as { owner?: unknown; repo?: unknown });
        if (status === 401 || (status === 403 && isAccessRevoked(error))) this.#evictInstallation(id);
        throw error;
      }
    });
    return octokit;
  }

  async #createToken(id: number): Promise<string> {
    const app = await this.#probot.auth();
    try {
      const { data } = await app.rest.apps.createInstallationAccessToken({ installation_id: id });
      if (typeof data.token !== "string") throw new Error("GitHub's response does not contain an installation token");
      return data.token;
    } catch (error) {
      if (getOctokitStatus(error) !== 404) throw error;
      // The App may have been reinstalled with another ID. The next attempt looks that up.
      this.#evictInstallation(id);
      throw new Error(`GitHub 404: installation ${id} of the GitHub App no longer exists`, { cause: error });
    }
  }

  #evictRepository({ owner, repo }: { owner?: unknown; repo?: unknown }): void {
    const suffix = `/${String(owner)}/${String(repo)}`.toLowerCase();
    for (const key of this.#installations.keys()) if (key.endsWith(suffix)) this.#installations.delete(key);
  }

  #evictInstallation(id: number): void {
    for (const [key, lookup] of this.#installations) {
      void lookup.then(
        (foundId) => foundId === id && this.#installations.get(key) === lookup && this.#installations.delete(key),
        () => {},
      );
    }
  }
}

/** True if a 403 is not a rate limit: the App was removed from the repository, or its installation was suspended. */
function isAccessRevoked(error: unknown): boolean {
  return /not accessible|suspended/i.test(error instanceof Error ? error.message : "");
}
