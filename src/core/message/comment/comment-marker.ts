import type { NotificationIdentity } from "../../notification/rule.ts";

/** Identifies our comment on a pull request: PR × instance × shard × Notification × tenant × destination. */
export interface CommentOwner {
  /** `name` is `SIGNALMAN_NAME`, `cluster` the uid of the cluster in which the installation began. */
  readonly instance: { readonly name: string; readonly cluster: string; readonly shard: string };
  readonly notification: NotificationIdentity;
  /** `Rule.owner`. */
  readonly owner?: string | undefined;
  /** `spec.destinations[].name`. */
  readonly destination: string;
}

/**
 * The first line of a comment: `<!-- signalman:v1 INSTANCE/SHARD/NOTIFICATION/DESTINATION -->`.
 * INSTANCE is `name@cluster`, or only the cluster if the installation has no name.
 * NOTIFICATION is `namespace:name`, or only the name for a ClusterNotification; `name@namespace` if a tenant's override owns the comment.
 * All characters except letters, digits, ".", "_" and a single "-" are percent-encoded. So a name cannot end the HTML comment
 * ("--") or imitate the marker of another owner ("/", ":", "@").
 */
export function buildCommentMarker({ instance, notification, owner, destination }: CommentOwner): string {
  const installation = [instance.name, instance.cluster]
    .filter((it) => it !== "")
    .map(encodeMarkerPart)
    .join("@");
  const source =
    notification.kind === "ClusterNotification"
      ? [notification.name, ...(owner === undefined ? [] : [owner])].map(encodeMarkerPart).join("@")
      : `${encodeMarkerPart(notification.namespace)}:${encodeMarkerPart(notification.name)}`;
  return `<!-- signalman:v1 ${[installation, encodeMarkerPart(instance.shard), source, encodeMarkerPart(destination)].join("/")} -->`;
}

/** True if the body starts with the marker. A marker further down may be planted in an error text or a quotation. */
export function hasCommentMarker(body: string, marker: string): boolean {
  return body === marker || body.startsWith(`${marker}\n`) || body.startsWith(`${marker}\r\n`);
}

function encodeMarkerPart(part: string): string {
  return [...new TextEncoder().encode(part)]
    .map((byte, index, bytes) => {
      const character = String.fromCodePoint(byte);
      if (/[A-Za-z0-9._]/.test(character)) return character;
      const isSingleHyphen = character === "-" && index > 0 && index < bytes.length - 1 && bytes[index - 1] !== byte;
      return isSingleHyphen ? character : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
    })
    .join("");
}
