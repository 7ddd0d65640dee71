import { parseRepository, getRepositoryKey, parseRepositoryKey } from "../../git/parse-repository.ts";
import type { PastPullRequest, PastRollout, RolloutHistory } from "../rollout-history.ts";

/** A pull request, or a commit that is not the merge commit of a pull request. */
export interface HistoryChange {
  /** `github.com/acme/shop`, in lower case. */
  readonly repository: string;
  /** Absent for a commit. */
  readonly number?: number | undefined;
  /** For a pull request, its merge commit. */
  readonly commit: string;
  readonly title: string;
  /** "" if it is not known. */
  readonly url: string;
}

/** The repository is read from the pull request's own URL, because a GitRepo may have followed another one at the time. */
export function pullRequestToChange(
  { number, mergeCommit, title, url }: PastPullRequest,
  { repo }: RolloutHistory,
): HistoryChange {
  return {
    repository: parsePullRequestUrl(url)?.repository ?? parseRepositoryKey(repo),
    number,
    commit: mergeCommit,
    title,
    url,
  };
}

export function commitToChange(
  { commit, title, commitUrl = "" }: Pick<PastRollout, "commit" | "title"> & { readonly commitUrl?: string },
  { repo }: RolloutHistory,
): HistoryChange {
  return { repository: parseRepositoryKey(repo), commit, title, url: commitUrl };
}

/** Reads the URL of a pull request, or of one of its tabs, on GitHub, Gitea or GitLab. */
export function parsePullRequestUrl(url: string): { readonly repository: string; readonly number: number } | null {
  const [, address = "", number] = /^(.+?)\/(?:-\/)?(?:pulls?|merge_requests)\/(\d{1,10})(?:[/?#.].*)?$/.exec(url) ?? [];
  const repository = parseRepository(address);
  return repository && { repository: getRepositoryKey(repository), number: Number(number) };
}
