import type { GitRepoRecord } from "./record.ts";

/** Fleet uses these for a GitRepo that names no Secret. */
const defaultNames: ReadonlySet<string> = new Set(["gitcredential", "ocistorage", "gitjob-webhook"]);
const fleetNamespace = /^(?:cattle-)?fleet-(?:[a-z]+-)?system$/;

/** True if Fleet, a GitRepo or a HelmOp uses this Secret. */
export function isFleetCredential(
  gitRepos: Iterable<GitRepoRecord>,
  { namespace, name }: { namespace: string; name: string },
): boolean {
  if (defaultNames.has(name) || fleetNamespace.test(namespace)) return true;
  return [...gitRepos].some((it) => it.namespace === namespace && it.secretNames?.includes(name));
}
