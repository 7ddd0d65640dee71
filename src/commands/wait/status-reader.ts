import type { Octokit } from "@octokit/rest";
import { limits } from "../../core/limits.ts";
import { oneLine } from "../../core/template/one-line.ts";
import { type GitHubFailure, gitHubFailure } from "../../github/failure.ts";
import { wholeList } from "../../github/whole-list.ts";

/** Identifies one commit status on GitHub. */
export interface StatusPlace {
  readonly owner: string;
  readonly repository: string;
  readonly commit: string;
  readonly context: string;
}

/**
 * The result of one poll:
 *
 * - shown: the status exists.
 * - missing: the status does not exist; `others` are the commit's other contexts.
 * - commitUnknown: the repository exists but does not have the commit (yet).
 * - later: a temporary failure, or a rate limit until `untilMs`.
 * - refused: a permanent error.
 */
export type Look =
  | { readonly kind: "shown"; readonly state: string; readonly description: string }
  | { readonly kind: "missing"; readonly others: readonly string[] }
  | { readonly kind: "commitUnknown" }
  | { readonly kind: "later"; readonly untilMs: number; readonly reason: string }
  | { readonly kind: "refused"; readonly reason: string };

interface Status {
  readonly context: string;
  readonly state: string;
  readonly description: string | null;
}

/** Reads a commit's status. Uses ETags, so unchanged pages do not count against GitHub's hourly limit (github-facts §1.7). */
export class StatusReader {
  readonly #octokit: Octokit;
  readonly #place: StatusPlace;
  readonly #pages = new Map<number, { readonly etag: string; readonly statuses: readonly Status[] }>();

  constructor(octokit: Octokit, place: StatusPlace) {
    this.#octokit = octokit;
    this.#place = place;
  }

  /** Never throws. */
  async look(now: number, signal: AbortSignal): Promise<Look> {
    try {
      return await this.#find(signal);
    } catch (error) {
      const failure = gitHubFailure(error, now);
      return isNotFound(failure) ? await this.#notFound(now, signal) : lookOf(failure);
    }
  }

  async #find(signal: AbortSignal): Promise<Look> {
    const others: string[] = [];
    for (let page = 1; page <= limits.statusPagesMax; page += 1) {
      const statuses = await this.#page(page, signal);
      const found = statuses.find((it) => it.context.toLowerCase() === this.#place.context.toLowerCase());
      if (found !== undefined) return { kind: "shown", state: found.state, description: oneLine(found.description ?? "") };
      others.push(...statuses.map((it) => oneLine(it.context)));
      if (statuses.length < 100) break;
    }
    return { kind: "missing", others };
  }

  async #page(page: number, signal: AbortSignal): Promise<readonly Status[]> {
    const { owner, repository: repo, commit: ref } = this.#place;
    const known = this.#pages.get(page);
    try {
      const { data, headers } = await this.#octokit.rest.repos.getCombinedStatusForRef({
        owner,
        repo,
        ref,
        page,
        per_page: 100,
        ...(known !== undefined && { headers: { "if-none-match": known.etag } }),
        request: { signal: timed(signal) },
      });
      const statuses = wholeList(data.statuses);
      if (headers.etag !== undefined) this.#pages.set(page, { etag: headers.etag, statuses });
      return statuses;
    } catch (error) {
      if (known !== undefined && (error as { status?: unknown }).status === 304) return known.statuses;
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
