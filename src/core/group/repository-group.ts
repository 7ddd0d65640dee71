import type { GitRepoRecord } from "../fleet/record.ts";
import { followedBranch } from "../fleet/followed-branch.ts";
import { parseRepository, repositoryKey } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";
import { cut } from "../text/cut.ts";

/** All GitRepos of a namespace that follow one branch of one repository, reported as one (`group: repository`). */
export interface RepositoryGroup {
  /** Used in place of a GitRepo's uid. It contains a space, which no Kubernetes uid does. */
  readonly uid: string;
  /** "github.com/acme/shop@main", and the shard in brackets: no GitRepo has an "@" in its name. */
  readonly name: string;
  readonly branch: string;
}

type GroupedGitRepo = Pick<GitRepoRecord, "namespace" | "repo" | "branch" | "revision" | "shard">;

/**
 * The group that a GitRepo belongs to. A GitRepo that is pinned to a `revision` follows no branch. If
 * `branches` returns exactly one branch of its repository, it joins that group. Otherwise its group is named after the revision.
 */
export function groupOf(gitRepo: GroupedGitRepo, branches: (repository: string) => readonly string[]): RepositoryGroup {
  const { namespace, revision, shard } = gitRepo;
  const place = placeOfRepository(gitRepo);
  const [only, another] = revision === "" ? [] : branches(place);
  const branch = only !== undefined && another === undefined ? only : followedBranch(gitRepo);
  const name = `${place.slice(namespace.length + 1)}@${branch}${ofShard(shard)}`;
  return { uid: `${uidStart}${namespace}/${name}`, name, branch };
}

/** "fleet-default/github.com/acme/shop": the prefix of `namespace/name` of all groups of that repository. */
export function placeOfRepository({ namespace, repo }: Pick<GitRepoRecord, "namespace" | "repo">): string {
  const repository = parseRepository(repo);
  return `${namespace}/${repository === null ? cut(repo, limits.globLengthMax) : repositoryKey(repository)}`;
}

/** The shard's suffix in a group's name; "" without a shard. A shard knows only its own GitRepos, so it has its own groups. */
export function ofShard(shard: string): string {
  return shard === "" ? "" : ` [${shard}]`;
}

const uidStart = "group ";

/** True for a group's uid, false for a GitRepo's. */
export function isGroupUid(uid: string): boolean {
  return uid.startsWith(uidStart);
}

/** True for the identity of a group's stream. */
export function isOfGroup({ gitRepoName }: { readonly gitRepoName: string }): boolean {
  return gitRepoName.includes("@");
}

/** True for a rule that reports on all GitRepos of a repository together. */
export function isGrouping({ config }: Rule): boolean {
  return "group" in config && config.group === "repository";
}
