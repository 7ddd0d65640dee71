import { isAnswer, nullIfMissing } from "../shared/answer-error.ts";
import type { Commit } from "../shared/commit-by-commit.ts";
import { path } from "../shared/path.ts";
import type { RestApi } from "../shared/rest-api.ts";
import * as answers from "./answers.ts";

/** One repository. `root`: "/repos/acme/shop". */
export interface RepositoryApi {
  readonly api: RestApi;
  readonly root: string;
}

/** Without these parameters, Gitea computes a diff and checks a signature for each commit. */
export const plainCommits = { stat: "false", files: "false", verification: "false" };

export async function getCommit({ api, root }: RepositoryApi, sha: string): Promise<Commit> {
  return await api.get(root + path`/git/commits/${sha}`, answers.commit, plainCommits);
}

/** Gitea answers an unknown commit with 404, or with a 500 without a text. This asks whether one of `shas` was the cause. */
export async function explained(refusal: unknown, repository: RepositoryApi, ...shas: readonly string[]): Promise<unknown> {
  if (!isAnswer(refusal, 500) && !isAnswer(refusal, 404)) return refusal;
  try {
    const commits = await Promise.all(shas.map((it) => getCommit(repository, it).catch(nullIfMissing)));
    if (!commits.includes(null)) return refusal;
    await repository.api.get(repository.root, answers.repository);
    return refusal.meant("unknownCommit");
  } catch {
    // Only the first error tells whether a write may have arrived.
    return refusal;
  }
}
