import type { RepositoryTruth } from "../simulation/repository-truth.ts";
import { hasLostApp } from "./own-apps.ts";

interface Merged {
  readonly repository: RepositoryTruth;
  /** The commit that merged the pull request. */
  readonly sha: string;
  /** The commit that runs. */
  readonly commit: string;
}

/**
 * True if a row of a pull request's comment says that it runs. "Replaced" and "Reverted" are as good only if the commit that runs lacks some of its
 * lines, and "Not confirmed" only if it lacks one of its apps.
 */
export function isDeployedRow(row: string, { repository, sha, commit }: Merged): boolean {
  if (row.startsWith("↪️ Superseded") || row.startsWith("↩️ Reverted by ")) return !repository.lines.isWholeIn(sha, commit);
  if (row.startsWith("⚠️ Not confirmed")) return hasLostApp(repository, sha, commit);
  return row.includes("➖ No changes") || row.includes("Deployed");
}
