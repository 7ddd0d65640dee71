import type { RepositoryTruth, TrueCommit } from "../simulation/repository-truth.ts";
import { type FleetTree, releaseOn } from "../world/fleet-content.ts";
import { writersOf } from "./contexts.ts";
import type { FinalState } from "./final-state.ts";
import type { ObservedWorld } from "./observed-world.ts";

/** True if a status with this context may be about its commit's own apps, and not about the whole GitRepo. */
export function isByApp(world: ObservedWorld, context: string): boolean {
  return world.isByApp && writersOf(context).some((it) => it.destination === "status");
}

/** The commits that a status on `sha` can be about: that commit, and the merge of the pull request whose head it is. */
export function landingsAt({ commits }: RepositoryTruth, sha: string): readonly TrueCommit[] {
  return [...commits.values()].filter((it) => it.sha === sha || it.pullRequest?.headSha === sha);
}

/** The paths of the apps that a commit adds, changes or removes. */
export function appsOf(repository: RepositoryTruth, sha: string): readonly string[] {
  const { tree, parents } = repository.commit(sha);
  return appsBetween(parents[0] === undefined ? new Map() : repository.commit(parents[0]).tree, tree);
}

/** True if an app that `sha` added or changed is missing from `later`. That part of the change may never have run. */
export function hasLostApp(repository: RepositoryTruth, sha: string, later: string): boolean {
  return appsOf(repository, sha).some((it) => repository.commit(sha).tree.has(it) && !repository.commit(later).tree.has(it));
}

/**
 * True if the commit came in one poll with others, and together they changed no app, as with a change and its revert. No cluster
 * got other content, so `unchanged: skip` reports none of them. `head` is the commit that Fleet shows.
 */
export function isCancelledOut(world: ObservedWorld, { gitRepo, commit: head }: FinalState, sha: string): boolean {
  const line = [gitRepo.repository.commit(head), ...firstParents(gitRepo.repository, head)];
  const index = line.findIndex((it) => it.sha === sha);
  const isCloned = (it: TrueCommit) => world.fleet.hasCloned(gitRepo.name, it.sha);
  const [after, before] = [line.slice(0, index + 1).findLast(isCloned), line.slice(index + 1).find(isCloned)];
  return after !== undefined && before !== undefined && appsBetween(before.tree, after.tree).length === 0;
}

/** The commit's first parent, that one's first parent, and so on. */
export function firstParents(repository: RepositoryTruth, sha: string): readonly TrueCommit[] {
  const [parent] = repository.commit(sha).parents;
  return parent === undefined ? [] : [repository.commit(parent), ...firstParents(repository, parent)];
}

/** The paths of the apps that differ in two trees. */
function appsBetween(one: FleetTree, other: FleetTree): readonly string[] {
  return [...new Set([...one.keys(), ...other.keys()])].filter((path) => manifestOf(one, path) !== manifestOf(other, path));
}

function manifestOf(tree: FleetTree, path: string): string | undefined {
  const content = tree.get(path);
  return content && releaseOn(content, {}).manifest;
}
