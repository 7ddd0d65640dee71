import { areOnOneHost } from "../../destination/account.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isPreviewSubject } from "./followed-subjects.ts";
import { isRemovalRow } from "./rows.ts";
import type { StreamState } from "./stream.ts";

/**
 * A stream has no row if another shard reports the GitRepo ("moved"), the rule is gone ("unreported"), or the target has no
 * clusters left ("vacant"). A stream whose rule is only suspended keeps its row.
 */
const reasonsWithoutRow: ReadonlySet<StreamState["orphanedFor"]> = new Set<StreamState["orphanedFor"]>([
  "moved",
  "unreported",
  "vacant",
]);

/**
 * True if another stream of the repository writes to the same comments. Previews have a separate comment. So does a tenant whose
 * override sends the destination to another server, or gives it another text.
 */
export function sharesComment(other: StreamState, stream: StreamState): boolean {
  const { notification, destination, subject } = stream.identity;
  return (
    other !== stream &&
    getDestinationTraits(other.destinationType).keepsRow &&
    (isPreviewSubject(subject) ? other.identity.subject === subject : !isPreviewSubject(other.identity.subject)) &&
    hasRow(other) &&
    areOnOneHost([other.account, stream.account]) &&
    // Only a ClusterNotification serves several tenants. `owner` is the tenant whose override has changed the destination.
    (notification.kind === "Notification" || other.owner === stream.owner) &&
    other.identity.destination === destination &&
    other.identity.notification.name === notification.name &&
    other.identity.notification.namespace === notification.namespace &&
    other.identity.notification.kind === notification.kind
  );
}

function hasRow({ orphanedFor, row }: StreamState): boolean {
  // If a commit took the GitRepo off the target, the row stays to show that removal.
  return !reasonsWithoutRow.has(orphanedFor) || (orphanedFor === "vacant" && isRemovalRow(row));
}
