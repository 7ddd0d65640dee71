import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Inventory } from "../fleet/inventory.ts";
import type { RolloutMemory } from "../verdict/tracking/memory.ts";
import { computeRedactionKey } from "../verdict/tracking/stored-assignments.ts";

/**
 * Keeps the errors redacted that an earlier process redacted. A commit may have removed the Secret from the bundle since, while
 * the agent still shows the old error. Call this before the memory is updated.
 */
export function resumeRedaction(inventory: Inventory, view: GitRepoView, { restored }: RolloutMemory): void {
  if (restored.redactionKeys.size === 0) return;
  for (const it of view.bundleDeployments.values())
    if (restored.redactionKeys.has(computeRedactionKey(it))) inventory.resumeRedaction(it.uid);
}
