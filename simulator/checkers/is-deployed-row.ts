/** True if a comment's row says that the pull request runs as it was committed. */
export function isDeployedRow(row: string): boolean {
  return row.includes("➖ No changes") || (row.includes("Deployed") && !row.includes("then changed"));
}
