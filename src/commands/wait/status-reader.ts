import { parseDeployedWith, isGatePassedText } from "../../core/released/status-texts.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import { shortenSha } from "../../core/message/sentences/names.ts";
import { SuccessorReader, type Successors } from "./successors.ts";
import type { HostFailure, HostedRepository } from "../../ports/git-host.ts";
import type { WaitHost } from "./wait-host.ts";
import type { Successor } from "./trace-change.ts";

/** Identifies one commit status. */
export interface StatusRef {
  readonly owner: string;
  readonly repository: string;
  readonly commit: string;
  readonly context: string;
  /** Where newer commits are looked for. If it is empty or does not have the commit, the default branch is used. */
  readonly branch: string;
}

/**
 * The result of one poll:
 * - shown: the status exists, on the commit or on a newer one that contains it.
 * - missing: the status does not exist; `others` are the commit's other contexts. `readError` is why newer commits could not be
 *   read.
 * - commitUnknown: the repository exists but does not have the commit (yet).
 * - later: a temporary failure, or a rate limit until `untilMs`.
 * - refused: a permanent error.
 */
export type PollResult =
  | { readonly kind: "shown"; readonly state: string; readonly description: string }
  | { readonly kind: "missing"; readonly others: readonly string[]; readonly readError?: string }
  | { readonly kind: "commitUnknown"; readonly host: string }
  | { readonly kind: "later"; readonly untilMs: number; readonly reason: string }
  | { readonly kind: "refused"; readonly reason: string };

type FoundStatus = Extract<PollResult, { kind: "shown" }>;

/** Each newer commit costs a request in every poll. So only this many of the oldest, and of the newest, are read. */
const successorsReadMax = 15;

export class StatusReader {
  readonly #waitHost: WaitHost;
  readonly #statusRef: StatusRef;
  /** The successors up to each head of a branch; null if that head does not contain the commit. */
  readonly #successorsByHead = new Map<string, Successors | null>();
  readonly #successorReader: SuccessorReader;
  /** Names that are not branches. They are not requested again, because a 404 counts against the rate limit. */
  readonly #unknownBranches = new Set([""]);

  constructor(waitHost: WaitHost, statusRef: StatusRef) {
    this.#waitHost = waitHost;
    this.#statusRef = statusRef;
    // The time matters only to the end of a rate limit.
    this.#successorReader = new SuccessorReader(
      statusRef.commit,
      (error) => waitHost.host.classifyError(error, 0).kind === "refused",
    );
  }

  /** Never throws. */
  async poll(now: number, signal: AbortSignal): Promise<PollResult> {
    try {
      const hosted = await this.#open(signal);
      const own = await this.#find(hosted, this.#statusRef.commit);
      if (own !== null) return own;
      const inherited = await this.#findInNewer(hosted, now);
      // Checks again: with `scope: apps`, the commit's own status is written just before a newer commit's outcome, which is about
      // other apps.
      const isOutcome = inherited.kind === "shown" && inherited.state !== "pending";
      return (isOutcome ? await this.#find(hosted, this.#statusRef.commit) : null) ?? inherited;
    } catch (error) {
      const failure = this.#waitHost.host.classifyError(error, now);
      const isNotFound = failure.kind === "refused" && (failure.status === 404 || failure.only === "unknownCommit");
      return isNotFound ? await this.#explainNotFound(now, signal) : this.#toPollResult(failure);
    }
  }

  async #open(signal: AbortSignal): Promise<HostedRepository> {
    const { host, hostname } = this.#waitHost;
    return await host.open({ host: hostname, owner: this.#statusRef.owner, name: this.#statusRef.repository }, signal);
  }

  async #find({ statuses }: HostedRepository, commit: string): Promise<FoundStatus | null> {
    const found = await statuses.find(commit, this.#statusRef.context);
    return found && { kind: "shown", state: found.state, description: toOneLine(found.description) };
  }

  /** Fleet deploys only the newest commit that a poll finds. A commit that it skipped shares the outcome of those that contain it. */
  async #findInNewer(hosted: HostedRepository, now: number): Promise<PollResult> {
    const missing = { kind: "missing" as const, others: [] as string[] };
    for await (const { context } of hosted.statuses.list(this.#statusRef.commit)) missing.others.push(toOneLine(context));
    const successors = await this.#findSuccessors(hosted, now);
    if (successors.kind === "unknown") return { ...missing, readError: successors.reason };
    const { commits } = successors;
    const head = commits.at(-1);
    if (head?.content === "undone") return { kind: "shown", state: "failure", description: `Reverted by ${head.changedBy}` };
    const candidates = commits.filter((it) => it.content !== "undone");
    let newest: PollResult = missing;
    let hasFailed = false;
    for (const successor of new Set([...candidates.slice(0, successorsReadMax), ...candidates.slice(-successorsReadMax)])) {
      const { commit } = successor;
      const found = await this.#find(hosted, commit);
      if (found === null) continue;
      // The newer commit may have fixed this one.
      if (isGatePassedText(found.description))
        return { kind: "shown", state: "error", description: `Only the newer ${shortenSha(commit)} passed this gate` };
      const inherited = { ...found, description: `${shortenSha(commit)}, which contains this commit: ${found.description}` };
      if (found.state === "success") {
        const running = findDeployedSuccessor(found, commits) ?? successor;
        if (running.content !== "undone") return checkChangeSurvived(running, hasFailed) ?? inherited;
      } else newest = inherited;
      hasFailed ||= found.state === "failure";
    }
    return newest;
  }

  async #findSuccessors({ git }: HostedRepository, now: number): Promise<Successors> {
    const { commit } = this.#statusRef;
    const defaultBranch = await git.defaultBranch();
    for (const branch of new Set([this.#statusRef.branch, defaultBranch])) {
      if (this.#unknownBranches.has(branch)) continue;
      try {
        const head = await git.branchHead(branch);
        if (head === commit) return { kind: "found", commits: [] };
        if (!this.#successorsByHead.has(head)) {
          const { relation } = await git.relation(commit, head);
          this.#successorsByHead.set(head, relation === "ahead" ? await this.#successorReader.readUpTo(head, git) : null);
        }
        const successors = this.#successorsByHead.get(head);
        if (successors) return successors;
      } catch (error) {
        const failure = this.#waitHost.host.classifyError(error, now);
        if (failure.kind !== "refused") throw error;
        if (failure.status === 403) return { kind: "unknown", reason: 'the token needs "contents: read"' };
        if (branch !== defaultBranch) this.#unknownBranches.add(branch);
      }
    }
    return {
      kind: "unknown",
      reason: `it is not on ${this.#statusRef.branch || defaultBranch}; specify its branch with --branch`,
    };
  }

  /** "Not found" can mean a missing commit, a missing repository, or a repository that the token cannot access. */
  async #explainNotFound(now: number, signal: AbortSignal): Promise<PollResult> {
    const { host } = this.#waitHost;
    try {
      await (await this.#open(signal)).check();
      return { kind: "commitUnknown", host: host.title };
    } catch (error) {
      return this.#toPollResult(host.classifyError(error, now));
    }
  }

  #toPollResult(failure: HostFailure): PollResult {
    const { reason } = failure;
    if (failure.kind === "limited") return { kind: "later", untilMs: failure.untilMs, reason };
    if (failure.kind === "lost") return { kind: "later", untilMs: 0, reason };
    return { kind: "refused", reason: failure.kind === "refused" ? (this.#waitHost.remedies[failure.status] ?? reason) : reason };
  }
}

/** A success that reads "Deployed with 1d0c3e2" belongs to that commit, which may contain less of the change. */
function findDeployedSuccessor({ description }: FoundStatus, commits: readonly Successor[]): Successor | undefined {
  const named = parseDeployedWith(description);
  return named === undefined ? undefined : (commits.find((it) => it.commit.startsWith(named)) ?? commits.at(-1));
}

/** The status to report if a newer commit's success does not prove that the change is deployed; null if it does. */
function checkChangeSurvived({ commit, content, changedBy }: Successor, hasFailed: boolean): FoundStatus | null {
  if (content === "unknown")
    return {
      kind: "shown",
      state: "error",
      description: `Not confirmed: ${shortenSha(commit)} is deployed, but may no longer contain this change`,
    };
  return content === "partial" && hasFailed
    ? { kind: "shown", state: "failure", description: `Failed, then superseded by ${changedBy}` }
    : null;
}
