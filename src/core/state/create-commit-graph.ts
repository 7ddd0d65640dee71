import type { CommitGraph } from "./commit-graph.ts";
import { shouldFollowCherryPicks } from "../delivery/stream/followed-subjects.ts";
import { getDestinationTraits } from "../destination/traits.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { parseRepository, parseRepositoryKey } from "../git/parse-repository.ts";
import type { CoreState } from "./core-state.ts";
import { type GitAccessor, getGitCache } from "./git-access.ts";
import { createOutageFinder } from "./outage-finder.ts";
import { getNamespaceOwnerKey } from "../fleet/platform-namespace.ts";

interface Reader extends Pick<GitRepoRecord, "branch">, GitAccessor {
  readonly folders?: readonly string[] | undefined;
}

/** The history of one repository, as a stream reads it. `branch` is where pull requests were merged; "" for any branch. */
export function createCommitGraph(
  state: CoreState,
  { repo, branch, namespace, folders, rule = null }: Reader,
  now: number,
): CommitGraph {
  const git = getGitCache(state, { namespace, repo, rule });
  const repository = parseRepository(repo);
  const wanted = { repository, branch, withOriginals: rule !== null && shouldFollowCherryPicks(rule) };
  // A comment or a history waits for access to pull requests, or it would miss them for ever. Other messages are useful without
  // them.
  const { keepsRow, keepsRollouts = false } = getDestinationTraits(rule?.config.type ?? "");
  const awaitsAccess = keepsRow || keepsRollouts;
  return {
    relation: (base, head) => git.relation({ repository, base, head }, now),
    landings: (base, head) => git.landings({ ...wanted, base, head }, now, { awaitsAccess }),
    areLandingsDenied: () => git.areLandingsDenied(repository),
    pullRequest: (number) => git.pullRequest({ repository, number }, now),
    lateLanding: (head, { isRecent }) => git.lateLanding({ ...wanted, head }, { isRecent, now }),
    layout: folders && { paths: folders, otherPaths: () => listOtherPaths(state, { repo, namespace }) },
    outages: createOutageFinder(state, { namespace, repo }, now),
    commitText: (commit) => git.commitText({ repository, commit }),
    landingAt: (commit) => git.findLandingAt({ repository, commit }),
    revision: git.revision,
    isElsewhere: repository === null || git === state.gitCaches.withoutGrant || !state.isOwnHost(repository.host),
  };
}

/**
 * The folders of the repository's GitRepos, in every shard. Only those of one owner count, so no tenant can suppress another's
 * report.
 */
function listOtherPaths(
  { gitRepos, gitReposElsewhere }: CoreState,
  { repo, namespace }: Pick<GitRepoRecord, "repo" | "namespace">,
): readonly string[] {
  const all = [gitRepos, gitReposElsewhere].flatMap((it) => it.findByRepository(parseRepositoryKey(repo)));
  return all
    .filter((it) => getNamespaceOwnerKey(it.namespace) === getNamespaceOwnerKey(namespace))
    .flatMap((it) => it.folders ?? []);
}
