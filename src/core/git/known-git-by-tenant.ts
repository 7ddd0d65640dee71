import { KnownGit } from "./known-git.ts";
import type { Inquiry } from "./inquiry.ts";

/**
 * What is known of git, kept apart by who is believed. Any server can claim to have a repository, so a tenant that names an
 * account has a `KnownGit` of its own, with its own answers, queues and bounds.
 * All other namespaces share one. A reader without a grant for the repository gets none of these.
 */
export class KnownGitByTenant {
  readonly #revisions = { last: 0 };
  readonly #shared = new KnownGit(this.#revisions);
  readonly #byTenant = new Map<string, KnownGit>();
  /** Knows nothing and learns nothing, and `takeDue` leaves out its questions. */
  readonly withoutGrant = new KnownGit(this.#revisions);

  constructor() {
    this.withoutGrant.askOnly(() => false);
  }

  /** The namespaces that have one of their own. */
  get tenants(): readonly string[] {
    return [...this.#byTenant.keys()];
  }

  /** The namespace's own, or else the shared one. "" names the shared one. */
  of(namespace: string): KnownGit {
    return this.#byTenant.get(namespace) ?? this.#shared;
  }

  isApart(namespace: string): boolean {
    return this.#byTenant.has(namespace);
  }

  /** Gives each of these namespaces one of its own, and forgets those of all others. */
  keepApart(tenants: ReadonlySet<string>): void {
    for (const tenant of this.tenants) if (!tenants.has(tenant)) this.#byTenant.delete(tenant);
    for (const tenant of tenants) if (!this.isApart(tenant)) this.#byTenant.set(tenant, new KnownGit(this.#revisions));
  }

  /** Returns the due questions of all. Those of a tenant have its name, so that the answer finds its way back. */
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

  /** Hands an answer to the one that asked, if that is still kept. Returns true if its readers must read again. */
  answer(answered: Parameters<KnownGit["answer"]>[0], now: number): boolean {
    const { tenant } = answered.inquiry;
    return (tenant === undefined ? this.#shared : this.#byTenant.get(tenant))?.answer(answered, now) ?? false;
  }

  /** Makes the failed questions of all due now. */
  retryFailed(now: number): void {
    for (const git of [this.#shared, ...this.#byTenant.values()]) git.retryFailed(now);
  }
}
