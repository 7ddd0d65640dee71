import type { Knowledge } from "./knowledge.ts";
import { asksForOriginals } from "../delivery/stream/followed.ts";
import { traitsOf } from "../destination/traits.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { parseRepository, repositoryKeyOf } from "../git/parse-repository.ts";
import type { CoreState } from "./core-state.ts";
import { type ReaderOfGit, knownGitOf } from "./known-git-of.ts";
import { outagesIn } from "./outages-in.ts";
import { ownerKeyOf } from "../fleet/platform-namespace.ts";

interface Reader extends Pick<GitRepoRecord, "branch">, ReaderOfGit {
  readonly paths?: readonly string[] | undefined;
}

/** The history of one repository, as a stream reads it. `branch` is where pull requests were merged; "" for any branch. */
export function knowledgeOf(state: CoreState, { repo, branch, namespace, paths, rule = null }: Reader, now: number): Knowledge {
  const git = knownGitOf(state, { namespace, repo, rule });
  const repository = parseRepository(repo);
  const wanted = { repository, branch, withOriginals: rule !== null && asksForOriginals(rule) };
  // A comment or a history waits for access to pull requests, or it would lack them for ever. Others are useful without them.
  const { keepsRow, keepsRollouts = false } = traitsOf(rule?.config.type ?? "");
  const awaitsAccess = keepsRow || keepsRollouts;
  return {
    relation: (base, head) => git.relation({ repository, base, head }, now),
    landings: (base, head) => git.landings({ ...wanted, base, head }, now, { awaitsAccess }),
    refusesLandings: () => git.refusesLandings(repository),
    pullRequest: (number) => git.pullRequest({ repository, number }, now),
    lateLanding: (head, { isRecent }) => git.lateLanding({ ...wanted, head }, { isRecent, now }),
    layout: paths && { paths, otherPaths: () => otherPathsOf(state, { repo, namespace }) },
    outages: outagesIn(state, { namespace, repo }, now),
    commitText: (commit) => git.commitText({ repository, commit }),
    landingAt: (commit) => git.landingAt({ repository, commit }),
    revision: git.revision,
    isElsewhere: repository === null || git === state.knownGit.withoutGrant || !state.isOwnHost(repository.host),
  };
}

/** The folders of the repository's GitRepos, in every shard. Only those of one owner count, so no tenant can silence another's report. */
function otherPathsOf(
  { gitRepos, gitReposElsewhere }: CoreState,
  { repo, namespace }: Pick<GitRepoRecord, "repo" | "namespace">,
): readonly string[] {
  const all = [gitRepos, gitReposElsewhere].flatMap((it) => it.of(repositoryKeyOf(repo)));
  return all.filter((it) => ownerKeyOf(it.namespace) === ownerKeyOf(namespace)).flatMap((it) => it.paths ?? []);
}
