import { objectNameOf, sourceKindOf } from "../core/fleet/helm-op.ts";
import { nearest } from "../core/text/suggest.ts";

export interface GitRepoName {
  readonly namespace: string;
  readonly name: string;
}

/** No GitRepo has this name. The message suggests a similar name if there is one. */
export class MissingGitRepoError extends Error {
  override readonly name = "MissingGitRepoError";

  constructor(asked: GitRepoName, known: Iterable<GitRepoName>) {
    const all = [...known];
    // In another namespace, or a HelmOp in place of a GitRepo.
    const bare = (it: GitRepoName) => objectNameOf(it.name);
    const namesake = all.find((it) => it.name === asked.name) ?? all.find((it) => bare(it) === bare(asked));
    const meant = namesake === undefined ? nearest(textOf(asked), all.map(textOf)) : textOf(namesake);
    const remedy = meant === null ? 'See "kubectl get gitrepos -A".' : `Did you mean ${meant}?`;
    super(`there is no ${sourceKindOf(asked.name)} ${textOf(asked)}. ${remedy}`);
  }
}

function textOf({ namespace, name }: GitRepoName): string {
  return `${namespace}/${name}`;
}
