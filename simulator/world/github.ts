import type { GitHistory } from "./git-history.ts";
import { createGitRepository } from "./git-repository.ts";
import type { GitHubAccount } from "./github-account.ts";
import type { CommitStatus } from "./github-commit-status.ts";
import { Faults, type Fault } from "./github-fault.ts";
import { GitHubManifests } from "./github-manifests.ts";
import { GitHubInstallations, type Installation, type Permissions } from "./github-installations.ts";
import type { IssueComment } from "./github-issue-comment.ts";
import { RateLimits } from "./github-rate-limits.ts";
import { GitHubRepository } from "./github-repository.ts";

/** One request that the HTTP server received. */
export interface GitHubRequest {
  readonly atMs: number;
  readonly method: string;
  /** Without query and `/api/v3`. */
  readonly path: string;
  /** Includes the "?"; "" if there is no query. */
  readonly query: string;
  /** As parsed from JSON; undefined if there was none. */
  readonly body: unknown;
  /** "anonymous", "app", "installation 42" or "user ada". */
  readonly from: string;
  /** 0 until the response is sent. Stays 0 if the connection was cut first. */
  readonly status: number;
}

/** A request that violates GitHub's OpenAPI, or a response of the simulator that does (found only by tests). */
export interface SchemaViolation {
  readonly of: "request" | "response";
  readonly method: string;
  readonly path: string;
  readonly message: string;
}

/** `refused`: connections are refused. `503`: every request gets GitHub's error page. */
export type GitHubOutage = "up" | "refused" | "503";

export interface GitHubWorldOptions {
  /** Milliseconds since the epoch; dates, tokens and limits come from here. */
  readonly now: () => number;
  readonly app?: { readonly id: number; readonly slug: string; readonly name: string };
}

export interface CreateRepositoryOptions {
  readonly defaultBranch?: string;
  readonly private?: boolean;
  /** An existing history to use instead of a new, empty git repository. */
  readonly history?: GitHistory;
}

/**
 * The parts of GitHub that Signalman uses: repositories with their history, statuses, pull requests and comments, and the App
 * with its installations. It also holds the active faults. A test changes the world, lets a client call its HTTP server
 * (`faces/github-api.ts`), and checks the resulting state.
 */
export class GitHubWorld {
  readonly now: () => number;
  readonly installations: GitHubInstallations;
  readonly manifests: GitHubManifests;
  readonly faults: Faults;
  readonly rateLimits: RateLimits;
  /** Every request, in order of arrival. */
  readonly requests: GitHubRequest[] = [];
  readonly violations: SchemaViolation[] = [];
  readonly #repositories = new Map<number, GitHubRepository>();
  /** A repository's previous `owner/name`, in lowercase → its id. */
  readonly #formerNames = new Map<string, number>();
  readonly #accounts = new Map<string, GitHubAccount>();
  readonly #requestListeners = new Set<(request: GitHubRequest) => void>();
  readonly #outageListeners = new Set<(outage: GitHubOutage) => void>();
  #outage: GitHubOutage = "up";
  #lastId = 1_000_000;

  constructor(options: GitHubWorldOptions) {
    this.now = options.now;
    this.manifests = new GitHubManifests(options.now);
    this.faults = new Faults(options.now);
    this.rateLimits = new RateLimits(options.now);
    const app = options.app ?? { id: 424_242, slug: "signalman", name: "Signalman" };
    const bot: GitHubAccount = { id: this.nextId(), login: `${app.slug}[bot]`, type: "Bot" };
    const owner = this.account("acme", "Organization");
    this.installations = new GitHubInstallations({ ...app, owner, bot }, options.now, () => this.nextId());
  }

  // -- repositories and accounts

  /** Creates `owner/name`. The caller must make the first commit. */
  async createRepository(fullName: string, options: CreateRepositoryOptions = {}): Promise<GitHubRepository> {
    const [owner = "", name = ""] = fullName.split("/");
    if (this.findRepository(fullName) !== null) throw new Error(`There is a repository ${fullName} already.`);
    const defaultBranch = options.defaultBranch ?? "main";
    const isPrivate = options.private ?? true;
    const account = this.account(owner, "Organization");
    const details = {
      id: this.nextId(),
      owner: account,
      name,
      private: isPrivate,
      defaultBranch,
      ...(await this.#historyOf(options.history, defaultBranch)),
    };
    const surroundings = { now: this.now, nextId: () => this.nextId(), account: (login: string) => this.account(login) };
    const repository = new GitHubRepository(details, surroundings);
    this.#repositories.set(repository.id, repository);
    return repository;
  }

  async #historyOf(given: GitHistory | undefined, defaultBranch: string) {
    if (given !== undefined) return { history: given, git: null };
    const git = await createGitRepository({ now: this.now, defaultBranch });
    return { history: git, git };
  }

  /** Throws if there is no such repository. Names are case-insensitive, as on GitHub. Previous names do not match. */
  repository(fullName: string): GitHubRepository {
    const repository = this.findRepository(fullName);
    if (repository !== null) return repository;
    const names = this.repositories().map((each) => each.fullName);
    throw new Error(`No repository "${fullName}" in the simulated GitHub. There is: ${names.join(", ") || "none"}.`);
  }
  findRepository(fullName: string): GitHubRepository | null {
    return this.repositories().find((each) => each.fullName.toLowerCase() === fullName.toLowerCase()) ?? null;
  }
  repositoryById(id: number): GitHubRepository | null {
    return this.#repositories.get(id) ?? null;
  }
  repositories(): readonly GitHubRepository[] {
    return [...this.#repositories.values()];
  }
  /** The repository that once had this name, and has another now. */
  renamedRepository(fullName: string): GitHubRepository | null {
    return this.repositoryById(this.#formerNames.get(fullName.toLowerCase()) ?? -1);
  }

  /** Gives a repository another name (and owner); requests for the old name are redirected until a repository takes it. */
  renameRepository(fullName: string, newFullName: string): void {
    const repository = this.repository(fullName);
    const [owner = "", name = ""] = newFullName.split("/");
    this.#formerNames.set(repository.fullName.toLowerCase(), repository.id);
    repository.owner = this.account(owner, "Organization");
    repository.name = name;
  }

  async deleteRepository(fullName: string): Promise<void> {
    const repository = this.repository(fullName);
    this.#repositories.delete(repository.id);
    await repository.history.close();
  }

  /** The account with this login, created if needed. */
  account(login: string, type: GitHubAccount["type"] = "User"): GitHubAccount {
    const known = this.#accounts.get(login.toLowerCase());
    const account = known ?? { id: this.nextId(), login, type };
    this.#accounts.set(login.toLowerCase(), account);
    return account;
  }

  /** All kinds of objects share one id counter. */
  nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }

  // -- for assertions in tests

  /** Newest first. */
  statuses(fullName: string, sha: string): readonly CommitStatus[] {
    return this.repository(fullName).statuses.list(sha);
  }
  /** Context → the status that GitHub shows for it. */
  latestStatuses(fullName: string, sha: string): ReadonlyMap<string, CommitStatus> {
    return new Map(
      this.repository(fullName)
        .statuses.latest(sha)
        .map((status) => [status.context, status]),
    );
  }
  /** Ascending by id. */
  comments(fullName: string, number: number): readonly IssueComment[] {
    return this.repository(fullName).issueComments.list(number);
  }

  // -- the App

  /** Installs the App on one repository, or on all of an account's (`acme`). */
  install(target: string, permissions?: Permissions): Installation {
    const more = permissions === undefined ? {} : { permissions };
    if (!target.includes("/")) return this.installations.install(this.account(target, "Organization"), more);
    const repository = this.repository(target);
    return this.installations.install(repository.owner, { ...more, repositoryIds: [repository.id] });
  }
  uninstall(target: string): void {
    if (!target.includes("/")) return this.installations.uninstall(this.account(target, "Organization"));
    const repository = this.repository(target);
    this.installations.uninstall(repository.owner, repository, this.repositories());
  }
  /** A personal access token of a user. */
  addToken(token: string, login: string): void {
    this.installations.addUserToken(token, this.account(login));
  }

  // -- faults

  /** Adds a fault. The returned function removes it. */
  fault(fault: Fault): () => void {
    return this.faults.add(fault);
  }
  get outage(): GitHubOutage {
    return this.#outage;
  }
  setOutage(outage: GitHubOutage): void {
    this.#outage = outage;
    for (const listener of this.#outageListeners) listener(outage);
  }

  // -- for faces and pages

  /** Records an incoming request. The returned function records the response's status (0 for no response). */
  arrived(request: Omit<GitHubRequest, "status">): (status: number) => void {
    const record = { ...request, status: 0 };
    this.requests.push(record);
    return (status) => {
      record.status = status;
      for (const listener of this.#requestListeners) listener(record);
    };
  }
  /** Calls `listener` when a request gets its response or its connection is cut, until the returned function is called. */
  onRequest(listener: (request: GitHubRequest) => void): () => void {
    this.#requestListeners.add(listener);
    return () => this.#requestListeners.delete(listener);
  }
  onOutage(listener: (outage: GitHubOutage) => void): () => void {
    this.#outageListeners.add(listener);
    return () => this.#outageListeners.delete(listener);
  }

  /** Removes the temporary repositories. */
  async close(): Promise<void> {
    await Promise.all(this.repositories().map((repository) => repository.history.close()));
  }
}

export function createGitHubWorld(options: GitHubWorldOptions): GitHubWorld {
  return new GitHubWorld(options);
}
