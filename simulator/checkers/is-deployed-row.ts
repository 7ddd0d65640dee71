import type { RepositoryTruth } from "../simulation/repository-truth.ts";
import { hasLostApp } from "./own-apps.ts";

interface Merged {
  readonly repository: RepositoryTruth;
  /** The commit that merged the pull request. */
  readonly sha: string;
  /** The commit that is running. */
  readonly commit: string;
}

/**
 * True if a row of a pull request's comment shows it as deployed. "Replaced" and "Reverted" are accepted only if some of its
 * lines are missing from the running commit, and "Not confirmed" only if one of its apps is missing.
 */
export function isDeployedRow(row: string, { repository, sha, commit }: Merged): boolean {
  if (row.startsWith("↪️ Superseded") || row.startsWith("↩️ Reverted by ")) return !repository.lines.isWholeIn(sha, commit);
  if (row.startsWith("⚠️ Not confirmed")) return hasLostApp(repository, sha, commit);
  return row.includes("➖ No changes") || row.includes("Deployed");
}
