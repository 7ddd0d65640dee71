import type { GitRepoRecord } from "./record.ts";

/** Fleet uses these for a GitRepo that names no Secret. */
const defaultNames: ReadonlySet<string> = new Set(["gitcredential", "ocistorage"]);

/** True if a GitRepo or a HelmOp uses this Secret. */
export function isFleetCredential(
  gitRepos: Iterable<GitRepoRecord>,
  { namespace, name }: { namespace: string; name: string },
): boolean {
  return defaultNames.has(name) || [...gitRepos].some((it) => it.namespace === namespace && it.secretNames?.includes(name));
}
