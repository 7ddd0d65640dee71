import { isSameValue } from "../../fleet/same-record.ts";
import type { BundleWait } from "../../message/comment/bundle-waits.ts";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import { type Change, changeStream } from "./change.ts";

/**
 * The rollouts that a stream shows as rows in comments. The ledger determines which row each pull request gets. `deployedRow` is
 * never newer than `row`.
 */
export interface StreamRows {
  /** The row of the last acknowledged message; null if there is none. */
  readonly row: CommentRow | null;
  /** The row of the last acknowledged message that reported a commit as deployed. */
  readonly deployedRow: CommentRow | null;
  /** The pull requests that run on every cluster, and wait only for their confirmation or the settle time. Never stored. */
  readonly settling: readonly number[];
  /** What each bundle waits for, if the Pods of any bundle show a cause. Bundles with a cause come first. Never stored. */
  readonly bundleWaits?: readonly BundleWait[] | undefined;
}

const change: Change<StreamRows> = changeStream;

export function acknowledgeRow(stream: StreamRows, row: CommentRow, { isDeployed }: { isDeployed: boolean }): void {
  change(stream, { row, deployedRow: isDeployed ? row : stream.deployedRow });
}

export function setSettlingPullRequests(stream: StreamRows, settling: readonly number[]): void {
  if (!isSameValue(settling, stream.settling)) change(stream, { settling });
}

export function setBundleWaits(stream: StreamRows, bundleWaits: StreamRows["bundleWaits"]): void {
  if (bundleWaits !== stream.bundleWaits) change(stream, { bundleWaits });
}

export function clearStreamRows(stream: StreamRows): void {
  change(stream, { row: null, deployedRow: null });
}

export function adoptStreamRows(stream: StreamRows, { row, deployedRow }: StreamRows): void {
  change(stream, { row, deployedRow });
}

/** True for the row of a commit that took the GitRepo off the target (`isRemovalRollout`). */
export function isRemovalRow(row: CommentRow | null): boolean {
  return (row?.state === "deployed" || row?.state === "rolledBack") && row.total === 0;
}
