import type { Settings } from "../settings/settings.ts";
import type { Connections } from "./connections.ts";
import { shownNamespace } from "./history-scope.ts";
import type { GitRepoName } from "./missing-git-repo-error.ts";

/** The error if the name and `-n` give two namespaces; otherwise "". */
export function namespaceConflict({ namespace, name }: GitRepoName, { shownNamespace: given }: Settings): string {
  const isConflict = given !== "" && namespace !== "" && namespace !== given;
  return isConflict ? `${namespace}/${name} is not in the namespace ${given}. Leave out -n.` : "";
}

/** Gives a name without a namespace that of `-n`, or else that of the context, as kubectl does. */
export async function inItsNamespace(
  named: GitRepoName,
  { settings, connections }: { readonly settings: Settings; readonly connections: Connections },
): Promise<GitRepoName> {
  return named.namespace === "" ? { ...named, namespace: shownNamespace(settings, await connections.kubernetes()) } : named;
}
