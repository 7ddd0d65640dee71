import { hash } from "node:crypto";

/** The value of `Message.id`, from a text that no other message has. */
export function buildMessageId(identity: string): string {
  return `msg_${hash("sha256", identity, "base64url").slice(0, 27)}`;
}
