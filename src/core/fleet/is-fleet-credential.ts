import type { GitRepoRecord } from "./record.ts";

/** True if a GitRepo or a HelmOp uses this Secret. Fleet takes `gitcredential` for a GitRepo that names none. */
export function isFleetCredential(
  gitRepos: Iterable<GitRepoRecord>,
  { namespace, name }: { namespace: string; name: string },
): boolean {
  return name === "gitcredential" || [...gitRepos].some((it) => it.namespace === namespace && it.secretNames?.includes(name));
}
