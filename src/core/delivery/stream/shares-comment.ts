import { areOnOneHost } from "../../destination/account.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isPreviewSubject } from "./followed-subjects.ts";
import { isRemovalRow } from "./rows.ts";
import type { StreamState } from "./stream.ts";

/** These orphans get no row: they have no deployment to show, or another shard reports it. A muted stream keeps its row. */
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
    (!reasonsWithoutRow.has(other.orphanedFor) || (other.orphanedFor === "vacant" && isRemovalRow(other.row))) &&
    areOnOneHost([other.account, stream.account]) &&
    (notification.kind === "Notification" || other.owner === stream.owner) &&
    other.identity.destination === destination &&
    other.identity.notification.name === notification.name &&
    other.identity.notification.namespace === notification.namespace &&
    other.identity.notification.kind === notification.kind
  );
}
