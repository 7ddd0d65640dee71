import { hash } from "node:crypto";

/** Each hash is compared with few others, such as the lines of one file, so 24 bits are enough. */
export const shortHashLength = 4;

export function toShortHash(text: string): string {
  return hash("sha256", text, "base64url").slice(0, shortHashLength);
}
