import { isResponseError, nullIfMissing } from "../shared/response-error.ts";
import type { HostCommit } from "../shared/commit-by-commit.ts";
import { encodePath } from "../shared/path.ts";
import type { RestApi } from "../shared/rest-api.ts";
import * as responses from "./responses.ts";

/** One repository. `root`: "/repos/acme/shop". */
export interface GiteaRepository {
  readonly api: RestApi;
  readonly root: string;
}

/** Without these parameters, Gitea computes a diff and checks a signature for each commit. */
export const plainCommitsQuery = { stat: "false", files: "false", verification: "false" };

export async function fetchGiteaCommit({ api, root }: GiteaRepository, sha: string): Promise<HostCommit> {
  return await api.get(root + encodePath`/git/commits/${sha}`, responses.commit, plainCommitsQuery);
}

/**
 * For an unknown commit, Gitea returns 404, or 500 with no message. This checks whether one of `shas` is unknown, and returns the
 * error with that meaning if so.
 */
export async function refineGiteaError(
  error: unknown,
  repository: GiteaRepository,
  ...shas: readonly string[]
): Promise<unknown> {
  if (!isResponseError(error, 500) && !isResponseError(error, 404)) return error;
  return (await hasUnknownCommit(repository, shas)) ? error.withMeaning("unknownCommit") : error;
}

/** True if the repository exists, but one of the commits does not. */
async function hasUnknownCommit(repository: GiteaRepository, shas: readonly string[]): Promise<boolean> {
  try {
    const commits = await Promise.all(shas.map((it) => fetchGiteaCommit(repository, it).catch(nullIfMissing)));
    if (!commits.includes(null)) return false;
    await repository.api.get(repository.root, responses.repository);
    return true;
  } catch {
    // The caller must keep its original error, because only that shows whether a write may have arrived.
    return false;
  }
}
