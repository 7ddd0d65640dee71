import { isPassedText } from "../../core/gate/passed-text.ts";
import { oneLine } from "../../core/template/one-line.ts";
import { shortSha } from "../../core/message/names.ts";
import { type Successors, readSuccessors } from "./successors.ts";
import type { HostFailure, HostedRepository } from "../../ports/git-host.ts";
import type { WaitingHost } from "./waiting-host.ts";

/** Identifies one commit status. */
export interface StatusPlace {
  readonly owner: string;
  readonly repository: string;
  readonly commit: string;
  readonly context: string;
  /** Where newer commits are looked for. If it is empty or does not have the commit, the default branch is used. */
  readonly branch: string;
}

/**
 * The result of one poll:
 *
 * - shown: the status exists, on the commit or on a newer one that contains it.
 * - missing: the status does not exist; `others` are the commit's other contexts. `obstacle` says why newer commits could not be read.
 * - commitUnknown: the repository exists but does not have the commit (yet).
 * - later: a temporary failure, or a rate limit until `untilMs`.
 * - refused: a permanent error.
 */
export type Look =
  | { readonly kind: "shown"; readonly state: string; readonly description: string }
  | { readonly kind: "missing"; readonly others: readonly string[]; readonly obstacle?: string }
  | { readonly kind: "commitUnknown"; readonly host: string }
  | { readonly kind: "later"; readonly untilMs: number; readonly reason: string }
  | { readonly kind: "refused"; readonly reason: string };

/** Each newer commit costs a request in every poll. Of more than twice this number, the oldest and the newest are read. */
const successorsReadMax = 15;

/** Reads a commit's status. */
export class StatusReader {
  readonly #waiting: WaitingHost;
  readonly #place: StatusPlace;
  /** The successors up to each head of a branch; null if that head does not contain the commit. */
  readonly #upTo = new Map<string, Successors | null>();
  /** Names that are not branches. They are not asked for again, because a 404 counts against the limit. */
  readonly #unknownBranches = new Set([""]);

  constructor(waiting: WaitingHost, place: StatusPlace) {
    this.#waiting = waiting;
    this.#place = place;
  }

  /** Never throws. */
  async look(now: number, signal: AbortSignal): Promise<Look> {
    try {
      const hosted = await this.#open(signal);
      const own = await this.#find(hosted, this.#place.commit);
      return own ?? (await this.#findInNewer(hosted, now));
    } catch (error) {
      const failure = this.#waiting.host.failureOf(error, now);
      const isNotFound = failure.kind === "refused" && (failure.status === 404 || failure.only === "unknownCommit");
      return isNotFound ? await this.#notFound(now, signal) : this.#lookOf(failure);
    }
  }

  async #open(signal: AbortSignal): Promise<HostedRepository> {
    const { host, hostname } = this.#waiting;
    return await host.open({ host: hostname, owner: this.#place.owner, name: this.#place.repository }, signal);
  }

  async #find({ statuses }: HostedRepository, commit: string): Promise<Extract<Look, { kind: "shown" }> | null> {
    const found = await statuses.find(commit, this.#place.context);
    return found && { kind: "shown", state: found.state, description: oneLine(found.description) };
  }

  /** Fleet deploys only the newest commit that a poll finds. A commit that it skipped shares the outcome of those that contain it. */
  async #findInNewer(hosted: HostedRepository, now: number): Promise<Look> {
    const own = { kind: "missing" as const, others: [] as string[] };
    for await (const { context } of hosted.statuses.list(this.#place.commit)) own.others.push(oneLine(context));
    const successors = await this.#successors(hosted, now);
    if (successors.kind === "unknown") return { ...own, obstacle: successors.reason };
    if (successors.kind === "reverted")
      return { kind: "shown", state: "failure", description: `Reverted by ${shortSha(successors.by)}` };
    const { commits } = successors;
    let newest: Look = own;
    for (const commit of new Set([...commits.slice(0, successorsReadMax), ...commits.slice(-successorsReadMax)])) {
      const found = await this.#find(hosted, commit);
      if (found === null) continue;
      // The newer commit may have mended this one.
      if (isPassedText(found.description))
        return { kind: "shown", state: "error", description: `Only the newer ${shortSha(commit)} passed this gate` };
      newest = { ...found, description: `${shortSha(commit)}, which contains this commit: ${found.description}` };
      if (found.state === "success") break;
    }
    return newest;
  }

  async #successors({ history }: HostedRepository, now: number): Promise<Successors> {
    const { commit } = this.#place;
    const isRefusal = (error: unknown) => this.#waiting.host.failureOf(error, now).kind === "refused";
    const usual = await history.defaultBranch();
    for (const branch of new Set([this.#place.branch, usual])) {
      if (this.#unknownBranches.has(branch)) continue;
      try {
        const head = await history.branchHead(branch);
        if (head === commit) return { kind: "found", commits: [] };
        if (!this.#upTo.has(head)) {
          const { relation } = await history.relation(commit, head);
          this.#upTo.set(head, relation === "ahead" ? await readSuccessors(history, { sha: commit, head, isRefusal }) : null);
        }
        const successors = this.#upTo.get(head);
        if (successors) return successors;
      } catch (error) {
        const failure = this.#waiting.host.failureOf(error, now);
        if (failure.kind !== "refused") throw error;
        if (failure.status === 403) return { kind: "unknown", reason: 'the token needs "contents: read"' };
        if (branch !== usual) this.#unknownBranches.add(branch);
      }
    }
    return { kind: "unknown", reason: `it is not on ${this.#place.branch || usual}; name its branch with --branch` };
  }

  /** "Not found" can mean a missing commit, a missing repository, or a repository that the token cannot access. */
  async #notFound(now: number, signal: AbortSignal): Promise<Look> {
    const { host } = this.#waiting;
    try {
      await (await this.#open(signal)).check();
      return { kind: "commitUnknown", host: host.title };
    } catch (error) {
      return this.#lookOf(host.failureOf(error, now));
    }
  }

  #lookOf(failure: HostFailure): Look {
    const { reason } = failure;
    if (failure.kind === "limited") return { kind: "later", untilMs: failure.untilMs, reason };
    if (failure.kind === "lost") return { kind: "later", untilMs: 0, reason };
    return { kind: "refused", reason: failure.kind === "refused" ? (this.#waiting.remedies[failure.status] ?? reason) : reason };
  }
}
