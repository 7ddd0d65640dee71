/**
 * Why a change is "Not confirmed", as every output explains it. A sentence must be true for all causes that share its reason, and
 * fit into a commit status after that label.
 */
const explanations = {
  linesChanged: "a later change touched the same lines or files, and may have removed this change",
  switchedOff: "a later change may have switched this change off, or removed its app",
  clustersGone: "the clusters that this change was for are gone, or no longer have its app",
  noBundle: "this change came while there was no cluster, and no Bundle is known to have its files",
  diffUnavailable: "the git host did not provide the diffs of all later commits, which may have removed this change",
  copyDiffers: "the promotion or backport that brought this change has other lines than the original",
  notTraced: "Signalman could not follow this change's lines through later commits",
  notSeenRunning: "a later commit was deployed, but this change was not seen running",
} as const;

export type UnconfirmedReason = keyof typeof explanations;
export const unconfirmedReasons = Object.keys(explanations) as readonly UnconfirmedReason[];

/** Data from an earlier release has no reason. */
export function explainUnconfirmed(reason: UnconfirmedReason | undefined): string {
  return reason === undefined ? "Signalman cannot show that this change runs" : explanations[reason];
}
