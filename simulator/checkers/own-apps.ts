import type { RepositoryTruth, TrueCommit } from "../simulation/repository-truth.ts";
import { type FleetTree, releaseOn } from "../world/fleet-content.ts";
import { writersOf } from "./contexts.ts";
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

/** True if `later` lacks an app that `sha` added or changed. That part of the change may never have run. */
export function hasLostApp(repository: RepositoryTruth, sha: string, later: string): boolean {
  return appsOf(repository, sha).some((it) => repository.commit(sha).tree.has(it) && !repository.commit(later).tree.has(it));
}

/** The paths of the apps that differ in two trees. */
function appsBetween(one: FleetTree, other: FleetTree): readonly string[] {
  return [...new Set([...one.keys(), ...other.keys()])].filter((path) => manifestOf(one, path) !== manifestOf(other, path));
}

function manifestOf(tree: FleetTree, path: string): string | undefined {
  const content = tree.get(path);
  return content && releaseOn(content, {}).manifest;
}
