import type { Changes } from "../../rollout/bundle-changes.ts";
import type { BundleFacts } from "../../rollout/rollout.ts";

/** What a journal keeps about the commit that `runs`, to say what it changed and what the next one changes (deciding/change/since-last-run.ts). */
export interface LastRun {
  /** The commit that ran before it; "" if none is known. */
  readonly previous: string;
  /** The target's bundles when it was last seen ready. Absent if they are not known. */
  readonly bundles?: readonly BundleFacts[] | undefined;
  /** What it changed, until another commit comes. Absent if that is not known. */
  readonly changes?: Changes | undefined;
  /** Set once another commit has come: the names of those `bundles` that the clusters have got a change of since. */
  readonly touched?: readonly string[] | undefined;
}
