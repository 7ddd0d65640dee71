import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";

/**
 * What a journal keeps about the running commit (`Journal.runs`), to compute what that commit changed and what the next commit
 * changes (reports/changes/since-last-run.ts).
 */
export interface LastRun {
  /** The commit that ran before the running commit; "" if none is known. */
  readonly previous: string;
  /** The target's bundles when the commit was last seen ready. Absent if they are not known. */
  readonly bundles?: readonly BundleFacts[] | undefined;
  /** What the running commit changed, kept until another commit comes. Absent if that is not known. */
  readonly changes?: RolloutChanges | undefined;
  /** The names of the `bundles` that have changed on the clusters since. Set once another commit has come. */
  readonly touched?: readonly string[] | undefined;
  /**
   * The bundles whose change was deployed while another bundle failed, and the commit that deployed them. They replace their
   * entries in `bundles` when the next commit comes. A removed bundle has an empty revision.
   */
  readonly beside?: { readonly commit: string; readonly bundles: readonly BundleFacts[] } | undefined;
}

/** Adds or replaces the bundles in `difference`, and removes those that have an empty revision there. */
export function applyBundleDiff<Facts extends BundleFacts>(
  base: readonly Facts[] | undefined,
  difference: readonly Facts[] | undefined,
): readonly Facts[] | undefined {
  if (difference === undefined) return base;
  const all = new Map([...(base ?? []), ...difference].map((it) => [it.name, it]));
  return [...all.values()].filter((it) => it.revision !== "").sort((one, other) => (one.name < other.name ? -1 : 1));
}
