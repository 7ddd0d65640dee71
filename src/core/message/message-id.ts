import { hash } from "node:crypto";

/** Derives `Message.id` from a text that is unique to the message. */
export function buildMessageId(identity: string): string {
  return `msg_${hash("sha256", identity, "base64url").slice(0, 27)}`;
}
