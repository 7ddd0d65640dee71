import { GitCache } from "./git-cache.ts";
import type { GitQuery } from "./query.ts";
import type { GitQueryResponse } from "./query-result.ts";

/**
 * Isolates the cached git history of tenants. Any server can claim to have a repository, so a tenant that specifies an account
 * has a separate `GitCache`, with its own results, queues and limits. All other namespaces share one `GitCache`.
 */
export class TenantGitCaches {
  readonly #revisions = { last: 0 };
  readonly #shared = new GitCache(this.#revisions);
  readonly #byTenant = new Map<string, GitCache>();
  /** The cache for readers without a grant for the repository. It stays empty, because `takeDue` skips its queries. */
  readonly withoutGrant = new GitCache(this.#revisions);

  constructor() {
    this.withoutGrant.setHostFilter(() => false);
  }

  /** The namespaces that have a separate cache. */
  get tenants(): readonly string[] {
    return [...this.#byTenant.keys()];
  }

  /** The namespace's separate cache, or else the shared one. "" always gives the shared one. */
  get(namespace: string): GitCache {
    return this.#byTenant.get(namespace) ?? this.#shared;
  }

  isIsolated(namespace: string): boolean {
    return this.#byTenant.has(namespace);
  }

  /** Gives each of these namespaces a separate cache, and drops the caches of all other tenants. */
  setIsolatedTenants(tenants: ReadonlySet<string>): void {
    for (const tenant of this.tenants) if (!tenants.has(tenant)) this.#byTenant.delete(tenant);
    for (const tenant of tenants) if (!this.isIsolated(tenant)) this.#byTenant.set(tenant, new GitCache(this.#revisions));
  }

  /** Returns the due queries of all caches. A tenant's queries include its name, so that `handleResult` finds the right cache. */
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

  /** Passes a result to the cache that issued the query, if it still exists. Returns true if its readers must read again. */
  handleResult(response: GitQueryResponse, now: number): boolean {
    const { tenant } = response.query;
    return (tenant === undefined ? this.#shared : this.#byTenant.get(tenant))?.handleResult(response, now) ?? false;
  }

  /** Makes the failed queries of all caches due now. */
  retryFailed(now: number): void {
    for (const git of [this.#shared, ...this.#byTenant.values()]) git.retryFailed(now);
  }
}
