import type { GitRepoRecord } from "./record.ts";

/** The revision that a GitRepo is pinned to, else its branch, else Fleet's default branch (fleet-facts §1.1). */
export function getTrackedRef({ branch, revision }: Pick<GitRepoRecord, "branch" | "revision">): string {
  return revision || branch || "master";
}
