import type { Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts } from "../../verdict/rollout.ts";

/** What a journal keeps about the commit that `runs`, to say what it changed and what the next one changes (reports/changes/since-last-run.ts). */
export interface LastRun {
  /** The commit that ran before it; "" if none is known. */
  readonly previous: string;
  /** The target's bundles when it was last seen ready. Absent if they are not known. */
  readonly bundles?: readonly BundleFacts[] | undefined;
  /** What it changed, until another commit comes. Absent if that is not known. */
  readonly changes?: Changes | undefined;
  /** Set once another commit has come: the names of those `bundles` that the clusters have got a change of since. */
  readonly touched?: readonly string[] | undefined;
  /**
   * The bundles whose change has run well beside another's failure, and the commit with which it did. They replace those in
   * `bundles` when the next commit comes. One that was removed has no revision.
   */
  readonly beside?: { readonly commit: string; readonly bundles: readonly BundleFacts[] } | undefined;
}

/** Replaces some of the bundles. One without a revision is gone. */
export function withDifference<Facts extends BundleFacts>(
  base: readonly Facts[] | undefined,
  difference: readonly Facts[] | undefined,
): readonly Facts[] | undefined {
  if (difference === undefined) return base;
  const all = new Map([...(base ?? []), ...difference].map((it) => [it.name, it]));
  return [...all.values()].filter((it) => it.revision !== "").sort((one, other) => (one.name < other.name ? -1 : 1));
}
