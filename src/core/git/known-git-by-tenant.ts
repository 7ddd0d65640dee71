import { KnownGit } from "./known-git.ts";
import type { Inquiry } from "./inquiry.ts";

/**
 * Keeps the known git history of tenants apart. Any server can claim to have a repository, so a tenant that names an account has
 * a separate `KnownGit`, with its own answers, queues and limits. All other namespaces share one `KnownGit`.
 */
export class KnownGitByTenant {
  readonly #revisions = { last: 0 };
  readonly #shared = new KnownGit(this.#revisions);
  readonly #byTenant = new Map<string, KnownGit>();
  /** The `KnownGit` for readers without a grant for the repository. It stays empty, because `takeDue` skips its questions. */
  readonly withoutGrant = new KnownGit(this.#revisions);

  constructor() {
    this.withoutGrant.askOnly(() => false);
  }

  /** The namespaces that have a separate `KnownGit`. */
  get tenants(): readonly string[] {
    return [...this.#byTenant.keys()];
  }

  /** The namespace's separate `KnownGit`, or else the shared one. "" always gives the shared one. */
  of(namespace: string): KnownGit {
    return this.#byTenant.get(namespace) ?? this.#shared;
  }

  isApart(namespace: string): boolean {
    return this.#byTenant.has(namespace);
  }

  /** Gives each of these namespaces a separate `KnownGit`, and drops the `KnownGit` of any other tenant. */
  keepApart(tenants: ReadonlySet<string>): void {
    for (const tenant of this.tenants) if (!tenants.has(tenant)) this.#byTenant.delete(tenant);
    for (const tenant of tenants) if (!this.isApart(tenant)) this.#byTenant.set(tenant, new KnownGit(this.#revisions));
  }

  /** Returns the due questions of every `KnownGit`. A tenant's questions carry its name, so that `answer` finds who asked. */
  takeDue(now: number): Inquiry[] {
    const due = this.#shared.takeDue(now);
    for (const [tenant, git] of this.#byTenant) for (const it of git.takeDue(now)) due.push({ ...it, tenant });
    return due;
  }

  nextDueMs(): number {
    let next = this.#shared.nextDueMs();
    for (const git of this.#byTenant.values()) next = Math.min(next, git.nextDueMs());
    return next;
  }

  /** Passes an answer to the `KnownGit` that asked, if it still exists. Returns true if its readers must read again. */
  answer(answered: Parameters<KnownGit["answer"]>[0], now: number): boolean {
    const { tenant } = answered.inquiry;
    return (tenant === undefined ? this.#shared : this.#byTenant.get(tenant))?.answer(answered, now) ?? false;
  }

  /** Makes the failed questions of every `KnownGit` due now. */
  retryFailed(now: number): void {
    for (const git of [this.#shared, ...this.#byTenant.values()]) git.retryFailed(now);
  }
}
