/**
 * Masks each `}` that directly follows a tag, as in `{"text": {{json summary}}}`. The mask is one character that is not in the
 * source, so positions do not change. Reads tags like Handlebars' lexer: comments, strings and [segments] may hold braces.
 */
export function maskClosingBraces(source: string, mask: string): string {
  const tag = /\{\{/g;
  let masked = "";
  for (let open = tag.exec(source); open !== null; open = tag.exec(source)) {
    const end = findTagEnd(source, open.index);
    if (end === null) break;
    tag.lastIndex = end;
    if (source[end] === "}") masked += source.slice(masked.length, end) + mask;
  }
  return masked + source.slice(masked.length);
}

const comment = /\{\{~?!(?:--[\s\S]*?--~?\}\}|(?!--)[\s\S]*?\}\})/y;
const insideOfTag = /"(?:\\"|[^"])*"|'(?:\\'|[^'])*'|\[(?:\\\]|[^\]])*\]|[\s\S]/y;
const closes: Readonly<Record<string, RegExp>> = { "{{": /~?\}\}/y, "{{{": /\}~?\}\}/y, "{{{{": /\}\}\}\}/y };

/** The index after the end of a tag; null if it has none. */
function findTagEnd(source: string, open: number): number | null {
  comment.lastIndex = open;
  if (comment.test(source)) return comment.lastIndex;
  const opening = /\{{2,4}/y;
  opening.lastIndex = open;
  const close = closes[opening.exec(source)?.[0] ?? ""];
  if (close === undefined) return null;
  insideOfTag.lastIndex = opening.lastIndex;
  for (;;) {
    close.lastIndex = insideOfTag.lastIndex;
    if (close.test(source)) return close.lastIndex;
    if (!insideOfTag.test(source)) return null;
  }
}

/** One of the 6,400 private-use characters that is not in the source. If the source has all of them, the last one. */
export function findUnusedCharacter(source: string): string {
  for (let code = 0xe000; code < 0xf8ff; code += 1) {
    const character = String.fromCharCode(code);
    if (!source.includes(character)) return character;
  }
  return "\uf8ff";
}
