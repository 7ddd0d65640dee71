import type { Octokit } from "@octokit/rest";
import { limits } from "../../core/limits.ts";
import { oneLine } from "../../core/template/one-line.ts";
import { type GitHubFailure, gitHubFailure } from "../../github/failure.ts";
import { wholeList } from "../../github/whole-list.ts";
import { shortSha } from "../../core/message/names.ts";
import { type Successors, successorsOf } from "./successors.ts";

/** Identifies one commit status on GitHub. */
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
  | { readonly kind: "commitUnknown" }
  | { readonly kind: "later"; readonly untilMs: number; readonly reason: string }
  | { readonly kind: "refused"; readonly reason: string };

interface Status {
  readonly context: string;
  readonly state: string;
  readonly description: string | null;
}

interface RequestOptions {
  readonly owner: string;
  readonly repo: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly request: { readonly signal: AbortSignal };
}

/** Each newer commit costs a request in every poll. Of more than twice this number, the oldest and the newest are read. */
const successorsReadMax = 15;

/** Reads a commit's status. Uses ETags, so unchanged pages do not count against GitHub's hourly limit (github-facts §1.7). */
export class StatusReader {
  readonly #octokit: Octokit;
  readonly #place: StatusPlace;
  readonly #answers = new Map<string, { readonly etag: string; readonly data: unknown }>();
  /** Names that GitHub could not compare. They are not asked for again, because a 404 counts against the limit. */
  readonly #unknownBranches = new Set([""]);

  constructor(octokit: Octokit, place: StatusPlace) {
    this.#octokit = octokit;
    this.#place = place;
  }

  /** Never throws. */
  async look(now: number, signal: AbortSignal): Promise<Look> {
    try {
      const own = await this.#find(this.#place.commit, signal);
      return own.kind === "missing" ? await this.#findInNewer(own, now, signal) : own;
    } catch (error) {
      const failure = gitHubFailure(error, now);
      return isNotFound(failure) ? await this.#notFound(now, signal) : lookOf(failure);
    }
  }

  async #find(commit: string, signal: AbortSignal): Promise<Look> {
    const others: string[] = [];
    for (let page = 1; page <= limits.statusPagesMax; page += 1) {
      const statuses = await this.#page(commit, page, signal);
      const found = statuses.find((it) => it.context.toLowerCase() === this.#place.context.toLowerCase());
      if (found !== undefined) return { kind: "shown", state: found.state, description: oneLine(found.description ?? "") };
      others.push(...statuses.map((it) => oneLine(it.context)));
      if (statuses.length < 100) break;
    }
    return { kind: "missing", others };
  }

  /** Fleet deploys only the newest commit that a poll finds. A commit that it skipped shares the outcome of those that contain it. */
  async #findInNewer(own: Extract<Look, { kind: "missing" }>, now: number, signal: AbortSignal): Promise<Look> {
    const successors = await this.#successors(now, signal);
    if (successors.kind === "unknown") return { ...own, obstacle: successors.reason };
    if (successors.kind === "reverted")
      return { kind: "shown", state: "failure", description: `Reverted by ${shortSha(successors.by)}` };
    const { commits } = successors;
    let newest: Look = own;
    for (const commit of new Set([...commits.slice(0, successorsReadMax), ...commits.slice(-successorsReadMax)])) {
      const found = await this.#find(commit, signal);
      if (found.kind !== "shown") continue;
      newest = { ...found, description: `${shortSha(commit)}, which contains this commit: ${found.description}` };
      if (found.state === "success") break;
    }
    return newest;
  }

  async #successors(now: number, signal: AbortSignal): Promise<Successors> {
    const { repos } = this.#octokit.rest;
    const { default_branch: usual } = await this.#cached("repository", (it) => repos.get({ ...it }), signal);
    for (const branch of new Set([this.#place.branch, usual])) {
      if (this.#unknownBranches.has(branch)) continue;
      const basehead = `${this.#place.commit}...${branch}`;
      try {
        const comparison = await this.#cached(basehead, (it) => repos.compareCommitsWithBasehead({ ...it, basehead }), signal);
        if (comparison.behind_by === 0) return successorsOf(comparison);
      } catch (error) {
        const failure = gitHubFailure(error, now);
        if (failure.kind !== "refused") throw error;
        if (failure.status === 403) return { kind: "unknown", reason: 'the token needs "contents: read"' };
        if (branch !== usual) this.#unknownBranches.add(branch);
      }
    }
    return { kind: "unknown", reason: `it is not on ${this.#place.branch || usual}; name its branch with --branch` };
  }

  async #page(ref: string, page: number, signal: AbortSignal): Promise<readonly Status[]> {
    const read = (it: RequestOptions) => this.#octokit.rest.repos.getCombinedStatusForRef({ ...it, ref, page, per_page: 100 });
    return wholeList((await this.#cached(`${ref} ${page}`, read, signal)).statuses);
  }

  async #cached<Data>(
    key: string,
    read: (options: RequestOptions) => Promise<{ data: Data; headers: { etag?: string } }>,
    signal: AbortSignal,
  ): Promise<Data> {
    const { owner, repository: repo } = this.#place;
    const known = this.#answers.get(key);
    try {
      const condition = known === undefined ? {} : { "if-none-match": known.etag };
      const { data, headers } = await read({ owner, repo, headers: condition, request: { signal: timed(signal) } });
      // Octokit gives a body that was cut off as text. It must be read again.
      if (headers.etag !== undefined && typeof data === "object") this.#answers.set(key, { etag: headers.etag, data });
      return data;
    } catch (error) {
      if (known !== undefined && (error as { status?: unknown }).status === 304) return known.data as Data;
      throw error;
    }
  }

  /** GitHub answers "not found" for a missing commit, a missing repository, and a repository that the token cannot access. */
  async #notFound(now: number, signal: AbortSignal): Promise<Look> {
    const { owner, repository: repo } = this.#place;
    try {
      await this.#octokit.rest.repos.get({ owner, repo, request: { signal: timed(signal) } });
      return { kind: "commitUnknown" };
    } catch (error) {
      const failure = gitHubFailure(error, now);
      if (!isNotFound(failure)) return lookOf(failure);
      const reason = `GitHub has no repository ${owner}/${repo}, or the token may not see it. In another repository's workflow GITHUB_TOKEN needs to be a token for ${owner}/${repo}`;
      return { kind: "refused", reason };
    }
  }
}

function timed(signal: AbortSignal): AbortSignal {
  return AbortSignal.any([signal, AbortSignal.timeout(limits.gitHubRequestMs)]);
}

/** github-facts §1.1: an unknown commit is a 422 or a 404. */
function isNotFound(failure: GitHubFailure): boolean {
  if (failure.kind !== "refused") return false;
  return failure.status === 404 || (failure.status === 422 && /no commit found/i.test(failure.reason));
}

function lookOf(failure: GitHubFailure): Look {
  const { reason } = failure;
  if (failure.kind === "limited") return { kind: "later", untilMs: failure.untilMs, reason };
  if (failure.kind === "lost") return { kind: "later", untilMs: 0, reason };
  return { kind: "refused", reason: failure.kind === "refused" ? (remedies.get(failure.status) ?? reason) : reason };
}

const remedies: ReadonlyMap<number, string> = new Map([
  [401, "GitHub rejected the token (401). Set GITHUB_TOKEN to one that has not expired; in a workflow to ${{ github.token }}"],
  [
    403,
    'The token may not read commit statuses (403). In a workflow give the job "permissions: { statuses: read }"; a fine-grained token needs Commit statuses (read)',
  ],
]);
