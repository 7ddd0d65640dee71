/**
 * Why a change is "Not confirmed", in the text that every output uses. Each sentence must be true for all causes that share its
 * reason, and must fit into a commit status after that label.
 */
const explanations = {
  linesChanged: "a later change modified the same lines or files and may have removed this change",
  switchedOff: "a later change may have disabled this change or removed its app",
  clustersGone: "the clusters that this change targeted were removed or no longer run its app",
  noBundle: "no cluster was targeted when this change arrived, and no Bundle is known to contain its files",
  diffUnavailable: "the git host did not provide the diffs of all later commits, which may have removed this change",
  copyDiffers: "the promotion or backport of this change differs from the original",
  notTraced: "Signalman could not trace this change through later commits",
  notSeenRunning: "a later commit was deployed, but this change was never observed running",
} as const;

export type UnconfirmedReason = keyof typeof explanations;
export const unconfirmedReasons = Object.keys(explanations) as readonly UnconfirmedReason[];

/** Data from an earlier release has no reason. */
export function explainUnconfirmed(reason: UnconfirmedReason | undefined): string {
  return reason === undefined ? "Signalman cannot verify that this change is deployed" : explanations[reason];
}
