import { hash } from "node:crypto";
import type { Clock } from "../clock/clock.ts";
import { getTrackedRef } from "../core/fleet/tracked-ref.ts";
import { evictOldest } from "../core/git/evict-oldest.ts";
import { getRepositoryKey } from "../core/git/parse-repository.ts";
import type { Repository } from "../core/git/relation.ts";
import { limits } from "../core/limits.ts";
import { explainHostFailure } from "../destinations/host-outcome.ts";
import type { GitHost, HostFailure, HostGit } from "../ports/git-host.ts";
import type { HostQueryResult, HostQuery, RepositoryHost } from "../ports/ports.ts";
import type { Log } from "../telemetry/log.ts";
import { CherryPicks } from "./cherry-picks.ts";
import type { HostResolver } from "./connect-hosts.ts";
import { findLandings } from "./landings.ts";
import { GitResponseCache } from "./response-cache.ts";
import { FailureTracker } from "./failure-tracker.ts";
import { RangeReader } from "./range-reader.ts";

/** The failure results that all kinds of query share. */
type FailedResult = HostQueryResult<never>;

interface QueryContext {
  readonly repository: Repository;
  readonly host: GitHost;
  readonly signal: AbortSignal;
}

/** Runs the core's git history queries on any host. Never throws: every failure is returned as a result. */
export class GitReader implements RepositoryHost {
  readonly #getHost: HostResolver;
  readonly #clock: Clock;
  readonly #log: Log | null;
  /** When each warning was logged, so that it repeats at most hourly. Bounded by `limits.cachedInstallationsMax`. */
  readonly #warned = new Map<string, number>();
  readonly #failures = new FailureTracker(() => this.#clock.now());
  readonly #cache = new GitResponseCache(() => this.#clock.now());

  constructor({ getHost, clock, log }: { getHost: HostResolver; clock: Clock; log?: Log }) {
    this.#getHost = getHost;
    this.#clock = clock;
    this.#log = log ?? null;
  }

  async relation(
    { base, head, ...query }: HostQuery & { base: string; head: string },
    signal: AbortSignal,
  ): Promise<HostQueryResult<"relation">> {
    return await this.#query(query, signal, async (git) => ({ kind: "relation", ...(await git.relation(base, head)) }));
  }

  async branchHead(
    { branch, isRoutine = false, ...query }: Parameters<RepositoryHost["branchHead"]>[0],
    signal: AbortSignal,
  ): Promise<HostQueryResult<"head">> {
    const trackedRef = getTrackedRef({ branch, revision: "" });
    return await this.#query(query, signal, async (git) => ({
      kind: "head",
      sha: await git.branchHead(trackedRef, { isRoutine }),
    }));
  }

  async pullRequests(
    { base, head, branch, withOriginals = false, ...query }: Parameters<RepositoryHost["pullRequests"]>[0],
    signal: AbortSignal,
  ): Promise<HostQueryResult<"pullRequests">> {
    return await this.#query(query, signal, async (git, host, scope) => {
      const classifyError = (error: unknown) => host.classifyError(error, this.#clock.now());
      const isUnknownCommit = (error: unknown) => mayBeUnknownCommit(classifyError(error));
      const picks = withOriginals ? new CherryPicks(git, isUnknownCommit) : null;
      const isHostUp = async () => (await this.#probeRepository({ repository: query.repository, host, signal })) === null;
      const key = `${scope} ${base} ${head}`;
      const reader = new RangeReader({
        git,
        cached: this.#cache.forScope(scope),
        base,
        isHostUp,
        classifyError: (error) => (signal.aborted ? null : classifyError(error)),
        keepsFailing: (part, forMs) => this.#failures.keepsFailing(`${key} ${part}`, forMs),
      });
      const found = await findLandings(reader, { base, head, branch, picks, readFiles: reader.readFiles });
      // A host may list a new commit before it can return that commit's details.
      if (found.commits.length > 0 && found.landings.length === 0) return { kind: "commitNotKnown" };
      return { kind: "pullRequests", ...found, ...(reader.isPartial && { isPartial: true }) };
    });
  }

  async pullRequest(
    { number, ...query }: HostQuery & { number: number },
    signal: AbortSignal,
  ): Promise<HostQueryResult<"pullRequest">> {
    return await this.#query(query, signal, async (git) => ({
      kind: "pullRequest",
      pullRequest: await git.mergedPullRequest(number),
    }));
  }

  async openPullRequests(
    { branch, ...query }: HostQuery & { branch: string },
    signal: AbortSignal,
  ): Promise<HostQueryResult<"openPullRequests">> {
    return await this.#query(query, signal, async (git) => ({
      kind: "openPullRequests",
      pullRequests: await git.openPullRequests(branch),
    }));
  }

  async commit({ commit, ...query }: HostQuery & { commit: string }, signal: AbortSignal): Promise<HostQueryResult<"commit">> {
    return await this.#query(query, signal, async (git) => {
      const found = await git.describe([{ sha: commit, parents: [] }], "");
      return found.length > 0 ? { kind: "commit" } : { kind: "commitNotKnown" };
    });
  }

  /** Tries the accounts that report on the repository, then Signalman's own, until one of them succeeds. */
  async #query<const Result>(
    { repository, accounts = [] }: HostQuery,
    signal: AbortSignal,
    run: (git: HostGit, host: GitHost, scope: string) => Promise<Result>,
  ): Promise<Result | FailedResult> {
    let failed: FailedResult | null = null;
    for (const account of [...accounts, null]) {
      const host = this.#getHost(account);
      try {
        const scope = `${getRepositoryKey(repository)} ${hash("sha256", JSON.stringify(account))}`;
        const { git } = await host.open(repository, signal);
        return await run(git.withCache?.(this.#cache.forScope(scope)) ?? git, host, scope);
      } catch (error) {
        const result = await this.#toFailedResult({ repository, host, signal }, host.classifyError(error, this.#clock.now()));
        if (result.kind === "commitNotKnown") return result;
        // A temporary failure of one account takes precedence over a permanent failure of another, so that the query is retried.
        if (failed === null || result.kind === "unavailable") failed = result;
      }
    }
    return failed ?? { kind: "noRepository", reason: "no account is available" };
  }

  async #toFailedResult(context: QueryContext, failure: HostFailure): Promise<FailedResult> {
    const reason = explainHostFailure(failure);
    const retryLater = (retryAtMs = 0): FailedResult => ({ kind: "unavailable", retryAtMs, reason });
    const denied: FailedResult = context.host.expectsAccess ? retryLater() : { kind: "noRepository", reason };
    switch (failure.kind) {
      case "noAccess":
        if (failure.code === "SecretMissing") return retryLater(this.#clock.now() + limits.parkedSecretMs);
        return failure.code === "NotInstalled" ? { kind: "noRepository", reason } : denied;
      case "limited":
        return retryLater(failure.untilMs);
      case "lost":
        return failure.isUntrusted === true ? denied : retryLater();
      case "refused":
        break;
    }
    // The commit may appear soon, so wait for it. But 404 can also mean that the repository does not exist or is hidden from us.
    if (mayBeUnknownCommit(failure) && (failure.status !== 404 || !(await this.#isMissing(context))))
      return { kind: "commitNotKnown" };
    this.#warn(context, reason);
    // After a 401, wait for new credentials.
    if (failure.status === 401) return retryLater();
    // A second request has confirmed the 404.
    if (failure.status === 404) return denied;
    return denied.kind === "noRepository" ? { ...denied, isForbidden: true } : denied;
  }

  /** True if the host reports that the repository does not exist; false if it exists, or if the result is inconclusive. */
  async #isMissing(context: QueryContext): Promise<boolean> {
    const failure = await this.#probeRepository(context);
    return failure?.kind === "refused" && failure.status === 404;
  }

  /** Requests the repository itself. Returns null on success. */
  async #probeRepository({ host, repository, signal }: QueryContext): Promise<HostFailure | null> {
    try {
      await (await host.open(repository, signal)).check();
      return null;
    } catch (error) {
      return host.classifyError(error, this.#clock.now());
    }
  }

  #warn({ host, repository }: QueryContext, reason: string): void {
    const key = `${getRepositoryKey(repository)} ${reason}`;
    const now = this.#clock.now();
    if (now - (this.#warned.get(key) ?? -Infinity) < limits.queryAgainMs) return;
    this.#warned.delete(key);
    this.#warned.set(key, now);
    evictOldest(this.#warned, limits.cachedInstallationsMax);
    this.#log?.warn(
      { repository: `${repository.owner}/${repository.name}`, reason },
      `cannot read the commit history from ${host.title}`,
    );
  }
}

/** An unknown commit or branch gets 404 or 422, and an empty repository 409. */
function mayBeUnknownCommit(failure: HostFailure): boolean {
  return failure.kind === "refused" && [404, 409, 422].includes(failure.status);
}
