import { getObjectName, getSourceKind } from "../core/fleet/helm-op.ts";
import { listEach } from "../kubernetes/list-each.ts";
import { resources } from "../kubernetes/resources.ts";
import type { Settings } from "../settings/settings.ts";
import type { CommandContext } from "./command.ts";
import { nullIfForbidden, resolveNamespace } from "./history-scope.ts";
import type { GitRepoName } from "./missing-git-repo-error.ts";

/** The error if the name and `-n` give two namespaces; otherwise "". */
export function checkNamespaceConflict({ namespace, name }: GitRepoName, { shownNamespace: given }: Settings): string {
  const isConflict = given !== "" && namespace !== "" && namespace !== given;
  return isConflict ? `${namespace}/${name} is not in the namespace ${given}. Omit -n.` : "";
}

/**
 * A name without a namespace gets that of `-n`, or else that of the context, as in kubectl. If the context's namespace has no
 * GitRepos and exactly one other namespace has this name, that namespace is used.
 */
export async function resolveGitRepoNamespace(
  named: GitRepoName,
  { settings, connections, signal }: CommandContext,
): Promise<GitRepoName> {
  if (named.namespace !== "") return named;
  const client = await connections.kubernetes();
  const namespace = resolveNamespace(settings, client);
  if (settings.shownNamespace !== "") return { ...named, namespace };
  const all: GitRepoName[] = [];
  const resource = getSourceKind(named.name) === "HelmOp" ? resources.helmOps : resources.gitRepos;
  const onItem = (it: unknown) => all.push((it as { metadata: GitRepoName }).metadata);
  await listEach(client, { resource, onItem }, signal).catch(nullIfForbidden);
  const [only, another] = all.filter((it) => it.name === getObjectName(named.name));
  const isElsewhere = only !== undefined && another === undefined && all.every((it) => it.namespace !== namespace);
  return { ...named, namespace: isElsewhere ? only.namespace : namespace };
}
