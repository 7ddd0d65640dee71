/** A string in an action may contain `}}`. An unclosed string ends with its line, so that no text is scanned twice. */
const actionToken = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|`[^`]*`?|'"'|\}\}/g;
const commentStart = /\{\{(?:-\s)?\/\*/y;
const commentEnd = /\*\/(?:\s-)?\}\}/y;

/**
 * True if an action of a Go template may call the function, which must take two or more arguments. A call within a string counts,
 * as does one in a YAML string with escapes, because `tpl` can render either.
 */
export function mayCallFunction(text: string, name: "lookup" | "tpl"): boolean {
  if (!text.includes(name)) return false;
  const call = new RegExp(String.raw`(?:(?<![\w.$])|(?<=\\[nrt]))${name}(?:\s|\\[nrt\s])[\s\\nrt]*["\x60$.(]`);
  return [...listActions(text)].some((action) => call.test(action));
}

/** The text of each `{{ … }}` that is not a comment. If the end of an action is unclear, it includes the text after it. */
function* listActions(text: string): Generator<string> {
  for (let start = text.indexOf("{{"); start >= 0;) {
    const isComment = matchesAt(commentStart, text, start);
    const end = isComment ? findCommentEnd(text, start) : findActionEnd(text, start);
    if (end < 0) return yield text.slice(start);
    if (!isComment) yield text.slice(start, end);
    start = text.indexOf("{{", end);
  }
}

function findCommentEnd(text: string, start: number): number {
  const end = text.indexOf("*/", start);
  return end >= 0 && matchesAt(commentEnd, text, end) ? end : -1;
}

function findActionEnd(text: string, start: number): number {
  actionToken.lastIndex = start;
  for (let token = actionToken.exec(text); token !== null; token = actionToken.exec(text))
    if (token[0] === "}}") return token.index;
  return -1;
}

function matchesAt(pattern: RegExp, text: string, index: number): boolean {
  pattern.lastIndex = index;
  return pattern.test(text);
}
