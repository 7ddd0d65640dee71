import { getObjectName, getSourceKind } from "../core/fleet/helm-op.ts";
import { findClosestMatch } from "../core/text/suggest.ts";

export interface GitRepoName {
  readonly namespace: string;
  readonly name: string;
}

/** No GitRepo has this name. The message suggests a similar name if there is one. */
export class MissingGitRepoError extends Error {
  override readonly name = "MissingGitRepoError";

  constructor(requested: GitRepoName, existing: Iterable<GitRepoName>) {
    const all = [...existing];
    // The same name may exist in another namespace, or as a HelmOp instead of a GitRepo.
    const getBareName = (it: GitRepoName) => getObjectName(it.name);
    const sameName = all.find((it) => it.name === requested.name) ?? all.find((it) => getBareName(it) === getBareName(requested));
    const suggestion =
      sameName === undefined ? findClosestMatch(formatName(requested), all.map(formatName)) : formatName(sameName);
    const remedy = suggestion === null ? 'See "kubectl get gitrepos -A".' : `Did you mean ${suggestion}?`;
    super(`there is no ${getSourceKind(requested.name)} ${formatName(requested)}. ${remedy}`);
  }
}

function formatName({ namespace, name }: GitRepoName): string {
  return `${namespace}/${name}`;
}
