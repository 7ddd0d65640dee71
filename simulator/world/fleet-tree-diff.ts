import type { BundleContent, FleetTree } from "./fleet-content.ts";

const fields = ["manifest", "options", "labels", "dependsOn", "rollout"] as const;

/**
 * The diff between two commits of a history that is kept in memory, and has bundles but no files. Each bundle counts as one
 * `fleet.yaml` with a line for each field, so that a change and its undoing have opposite patches, as in git.
 */
export function diffOfTrees(before: FleetTree, after: FleetTree): readonly { path: string; oldPath: string; patch: string }[] {
  return [...new Set([...before.keys(), ...after.keys()])].sort().flatMap((folder) => {
    const [removed, added] = [linesOf(before.get(folder)), linesOf(after.get(folder))];
    if (removed.join("\n") === added.join("\n")) return [];
    const lines = fields.flatMap((_, index) => {
      const [was, is] = [removed[index], added[index]];
      return was === is ? [` ${is}`] : [...(was === undefined ? [] : [`-${was}`]), ...(is === undefined ? [] : [`+${is}`])];
    });
    const path = `${folder}/fleet.yaml`;
    return [{ path, oldPath: path, patch: [`@@ -${spanOf(removed)} +${spanOf(added)} @@`, ...lines].join("\n") }];
  });
}

function linesOf(bundle: BundleContent | undefined): readonly string[] {
  return bundle === undefined ? [] : fields.map((name) => `${name}: ${JSON.stringify(bundle[name] ?? null)}`);
}

function spanOf({ length }: readonly string[]): string {
  return length === 0 ? "0,0" : `1,${length}`;
}
