import { GitCache } from "./git-cache.ts";
import type { GitQuery } from "./query.ts";

/**
 * Keeps the known git history of tenants apart. Any server can claim to have a repository, so a tenant that names an account has
 * a separate `GitCache`, with its own answers, queues and limits. All other namespaces share one `GitCache`.
 */
export class TenantGitCaches {
  readonly #revisions = { last: 0 };
  readonly #shared = new GitCache(this.#revisions);
  readonly #byTenant = new Map<string, GitCache>();
  /** The `GitCache` for readers without a grant for the repository. It stays empty, because `takeDue` skips its questions. */
  readonly withoutGrant = new GitCache(this.#revisions);

  constructor() {
    this.withoutGrant.setHostFilter(() => false);
  }

  /** The namespaces that have a separate `GitCache`. */
  get tenants(): readonly string[] {
    return [...this.#byTenant.keys()];
  }

  /** The namespace's separate `GitCache`, or else the shared one. "" always gives the shared one. */
  get(namespace: string): GitCache {
    return this.#byTenant.get(namespace) ?? this.#shared;
  }

  isIsolated(namespace: string): boolean {
    return this.#byTenant.has(namespace);
  }

  /** Gives each of these namespaces a separate `GitCache`, and drops the `GitCache` of any other tenant. */
  setIsolatedTenants(tenants: ReadonlySet<string>): void {
    for (const tenant of this.tenants) if (!tenants.has(tenant)) this.#byTenant.delete(tenant);
    for (const tenant of tenants) if (!this.isIsolated(tenant)) this.#byTenant.set(tenant, new GitCache(this.#revisions));
  }

  /** Returns the due questions of every `GitCache`. A tenant's questions carry its name, so that `answer` finds who asked. */
  takeDue(now: number): GitQuery[] {
    const due = this.#shared.takeDue(now);
    for (const [tenant, git] of this.#byTenant) for (const it of git.takeDue(now)) due.push({ ...it, tenant });
    return due;
  }

  nextDueMs(): number {
    let next = this.#shared.nextDueMs();
    for (const git of this.#byTenant.values()) next = Math.min(next, git.nextDueMs());
    return next;
  }

  /** Passes an answer to the `GitCache` that asked, if it still exists. Returns true if its readers must read again. */
  handleResult(response: Parameters<GitCache["answer"]>[0], now: number): boolean {
    const { tenant } = response.query;
    return (tenant === undefined ? this.#shared : this.#byTenant.get(tenant))?.answer(response, now) ?? false;
  }

  /** Makes the failed questions of every `GitCache` due now. */
  retryFailed(now: number): void {
    for (const git of [this.#shared, ...this.#byTenant.values()]) git.retryFailed(now);
  }
}
