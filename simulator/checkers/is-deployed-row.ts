/**
 * True if a row of a pull request's comment says that it runs. `isWhole` is false if the commit that runs lacks some of its lines.
 * Only then is "Replaced" as good.
 */
export function isDeployedRow(row: string, { isWhole }: { readonly isWhole: boolean }): boolean {
  if (row.startsWith("↪️ Replaced")) return !isWhole;
  return row.includes("➖ No changes") || row.includes("Deployed");
}
