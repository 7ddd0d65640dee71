import type { GitRepoRecord } from "../fleet/record.ts";
import { getTrackedRef } from "../fleet/tracked-ref.ts";
import { parseRepository, getRepositoryKey } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";
import { truncate } from "../text/truncate.ts";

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
export function resolveRepositoryGroup(
  gitRepo: GroupedGitRepo,
  branches: (repository: string) => readonly string[],
): RepositoryGroup {
  const { namespace, revision, shard } = gitRepo;
  const prefix = getGroupKeyPrefix(gitRepo);
  const [only, another] = revision === "" ? [] : branches(prefix);
  const branch = only !== undefined && another === undefined ? only : getTrackedRef(gitRepo);
  const name = `${prefix.slice(namespace.length + 1)}@${branch}${formatShardSuffix(shard)}`;
  return { uid: `${uidPrefix}${namespace}/${name}`, name, branch };
}

/** "fleet-default/github.com/acme/shop": the prefix of `namespace/name` of all groups of that repository. */
export function getGroupKeyPrefix({ namespace, repo }: Pick<GitRepoRecord, "namespace" | "repo">): string {
  const repository = parseRepository(repo);
  return `${namespace}/${repository === null ? truncate(repo, limits.globLengthMax) : getRepositoryKey(repository)}`;
}

/** The shard's suffix in a group's name; "" without a shard. A shard watches only its own GitRepos, so it has its own groups. */
export function formatShardSuffix(shard: string): string {
  return shard === "" ? "" : ` [${shard}]`;
}

const uidPrefix = "group ";

/** True for a group's uid, false for a GitRepo's. */
export function isGroupUid(uid: string): boolean {
  return uid.startsWith(uidPrefix);
}

/** True for the identity of a group's stream. */
export function isGroupStream({ gitRepoName }: { readonly gitRepoName: string }): boolean {
  return gitRepoName.includes("@");
}

/** True for a rule that reports on all GitRepos of a repository together. */
export function isGroupingRule({ config }: Rule): boolean {
  return "group" in config && config.group === "repository";
}
