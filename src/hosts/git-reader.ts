import { hash } from "node:crypto";
import type { Clock } from "../clock/clock.ts";
import { followedBranch } from "../core/fleet/followed-branch.ts";
import { forgetOldest } from "../core/git/forget-oldest.ts";
import { repositoryKey } from "../core/git/parse-repository.ts";
import type { Repository } from "../core/git/relation.ts";
import { limits } from "../core/limits.ts";
import { explainFailure } from "../destinations/host-outcome.ts";
import type { GitHost, HostFailure, HostGit } from "../ports/git-host.ts";
import type { HostAnswer, Question, RepositoryHost } from "../ports/ports.ts";
import type { Log } from "../telemetry/log.ts";
import { CherryPicks } from "./cherry-picks.ts";
import type { HostOf } from "./connect-hosts.ts";
import { landingsOf } from "./landings.ts";
import { RememberedAnswers } from "./remembered-answers.ts";
import { FailingParts } from "./failing-parts.ts";
import { RangeReader } from "./range-reader.ts";

/** The failures that all kinds of answer share. */
type Failed = HostAnswer<never>;

interface Asker {
  readonly repository: Repository;
  readonly host: GitHost;
  readonly signal: AbortSignal;
}

/** Answers the core's questions about history from any host. Never throws: every failure is an answer. */
export class GitReader implements RepositoryHost {
  readonly #hostOf: HostOf;
  readonly #clock: Clock;
  readonly #log: Log | null;
  /** When each warning was logged, so that it repeats at most hourly. Bounded by `limits.installationsKnownMax`. */
  readonly #warned = new Map<string, number>();
  readonly #parts = new FailingParts(() => this.#clock.now());
  readonly #answers = new RememberedAnswers(() => this.#clock.now());

  constructor({ hostOf, clock, log }: { hostOf: HostOf; clock: Clock; log?: Log }) {
    this.#hostOf = hostOf;
    this.#clock = clock;
    this.#log = log ?? null;
  }

  async relation(
    { base, head, ...question }: Question & { base: string; head: string },
    signal: AbortSignal,
  ): Promise<HostAnswer<"relation">> {
    return await this.#ask(question, signal, async (git) => ({ kind: "relation", ...(await git.relation(base, head)) }));
  }

  async branchHead(
    { branch, isRoutine = false, ...question }: Parameters<RepositoryHost["branchHead"]>[0],
    signal: AbortSignal,
  ): Promise<HostAnswer<"head">> {
    const followed = followedBranch({ branch, revision: "" });
    return await this.#ask(question, signal, async (git) => ({
      kind: "head",
      sha: await git.branchHead(followed, { isRoutine }),
    }));
  }

  async pullRequests(
    { base, head, branch, withOriginals = false, ...question }: Parameters<RepositoryHost["pullRequests"]>[0],
    signal: AbortSignal,
  ): Promise<HostAnswer<"pullRequests">> {
    return await this.#ask(question, signal, async (git, host, scope) => {
      const failureOf = (error: unknown) => host.failureOf(error, this.#clock.now());
      const isUnknownCommit = (error: unknown) => mayBeUnknownCommit(failureOf(error));
      const picks = withOriginals ? new CherryPicks(git, isUnknownCommit) : null;
      const isHostUp = async () => (await this.#checkFailure({ repository: question.repository, host, signal })) === null;
      const key = `${scope} ${base} ${head}`;
      const reader = new RangeReader({
        git,
        recall: this.#answers.of(scope),
        base,
        isHostUp,
        failureOf: (error) => (signal.aborted ? null : failureOf(error)),
        keepsFailing: (part, forMs) => this.#parts.keepsFailing(`${key} ${part}`, forMs),
      });
      const found = await landingsOf(reader, { base, head, branch, picks, filesOf: reader.filesOf });
      // The part of a host that lists a new commit can be ahead of the part that describes it.
      if (found.commits.length > 0 && found.landings.length === 0) return { kind: "commitNotKnown" };
      return { kind: "pullRequests", ...found, ...(reader.isPartial && { isPartial: true }) };
    });
  }

  async pullRequest(
    { number, ...question }: Question & { number: number },
    signal: AbortSignal,
  ): Promise<HostAnswer<"pullRequest">> {
    return await this.#ask(question, signal, async (git) => ({
      kind: "pullRequest",
      pullRequest: await git.mergedPullRequest(number),
    }));
  }

  async openPullRequests(
    { branch, ...question }: Question & { branch: string },
    signal: AbortSignal,
  ): Promise<HostAnswer<"openPullRequests">> {
    return await this.#ask(question, signal, async (git) => ({
      kind: "openPullRequests",
      pullRequests: await git.openPullRequests(branch),
    }));
  }

  async commit({ commit, ...question }: Question & { commit: string }, signal: AbortSignal): Promise<HostAnswer<"commit">> {
    return await this.#ask(question, signal, async (git) => {
      const found = await git.describe([{ sha: commit, parents: [] }], "");
      return found.length > 0 ? { kind: "commit" } : { kind: "commitNotKnown" };
    });
  }

  /** Tries the accounts that report on the repository, then Signalman's own, until one of them gets an answer. */
  async #ask<const Answer>(
    { repository, accounts = [] }: Question,
    signal: AbortSignal,
    ask: (git: HostGit, host: GitHost, scope: string) => Promise<Answer>,
  ): Promise<Answer | Failed> {
    let failed: Failed | null = null;
    for (const account of [...accounts, null]) {
      const host = this.#hostOf(account);
      try {
        const scope = `${repositoryKey(repository)} ${hash("sha256", JSON.stringify(account))}`;
        const { git } = await host.open(repository, signal);
        return await ask(git.remembering?.(this.#answers.of(scope)) ?? git, host, scope);
      } catch (error) {
        const next = await this.#failed({ repository, host, signal }, host.failureOf(error, this.#clock.now()));
        if (next.kind === "commitNotKnown") return next;
        // An account may answer later: the question is not given up because another account cannot answer it at all.
        if (failed === null || next.kind === "unavailable") failed = next;
      }
    }
    return failed ?? { kind: "noRepository", reason: "no account is available" };
  }

  async #failed(asker: Asker, failure: HostFailure): Promise<Failed> {
    const reason = explainFailure(failure);
    const later = (retryAtMs = 0): Failed => ({ kind: "unavailable", retryAtMs, reason });
    const denied: Failed = asker.host.expectsAccess ? later() : { kind: "noRepository", reason };
    switch (failure.kind) {
      case "noAccess":
        if (failure.code === "SecretMissing") return later(this.#clock.now() + limits.parkedSecretMs);
        return failure.code === "NotInstalled" ? { kind: "noRepository", reason } : denied;
      case "limited":
        return later(failure.untilMs);
      case "lost":
        return failure.isUntrusted === true ? denied : later();
      case "refused":
        break;
    }
    // The commit may appear soon, so wait for it. But 404 can also mean that the repository does not exist or is hidden from us.
    if (mayBeUnknownCommit(failure) && (failure.status !== 404 || !(await this.#isMissing(asker))))
      return { kind: "commitNotKnown" };
    this.#warn(asker, reason);
    // After a 401, wait for new credentials.
    if (failure.status === 401) return later();
    // A second request has confirmed the 404.
    if (failure.status === 404) return denied;
    return denied.kind === "noRepository" ? { ...denied, isForbidden: true } : denied;
  }

  /** True if the host says that there is no such repository; false if it is there, or the host does not say. */
  async #isMissing(asker: Asker): Promise<boolean> {
    const failure = await this.#checkFailure(asker);
    return failure?.kind === "refused" && failure.status === 404;
  }

  /** Asks for the repository itself. null if the host answers. */
  async #checkFailure({ host, repository, signal }: Asker): Promise<HostFailure | null> {
    try {
      await (await host.open(repository, signal)).check();
      return null;
    } catch (error) {
      return host.failureOf(error, this.#clock.now());
    }
  }

  #warn({ host, repository }: Asker, reason: string): void {
    const key = `${repositoryKey(repository)} ${reason}`;
    const now = this.#clock.now();
    if (now - (this.#warned.get(key) ?? -Infinity) < limits.askAgainMs) return;
    this.#warned.delete(key);
    this.#warned.set(key, now);
    forgetOldest(this.#warned, limits.installationsKnownMax);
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
