const fourBytes = /\u200D?(?:[\u{10000}-\u{10FFFF}](?:\u200D|\uFE0F)*)+ ?/gu;

/**
 * Removes characters of four bytes in UTF-8, mostly emoji. GitHub rejects them in a description with a 422 ("description doesn't
 * accept 4-byte Unicode").
 */
export function stripEmoji(text: string): string {
  return text.replaceAll(fourBytes, "");
}
