/** The width of prose in documents. With wrapped lines, editing a sentence changes only a line or two. */
export const proseWidth = 100;

/**
 * Wraps the prose of a Markdown text. A paragraph or list entry is rewrapped only if one of its lines is too long, so diffs stay
 * small. Tables, headings, fenced blocks and generated sections (`<!-- name --> … <!-- /name -->`) stay unchanged.
 */
export function wrapProse(text: string): string {
  const wrapped: string[] = [];
  let entry: string[] = [];
  /** The fence or marker that ends the current verbatim block. */
  let end: string | null = null;
  const finishEntry = () => {
    wrapped.push(...(entry.some((line) => line.length > proseWidth) ? wrapEntry(entry) : entry));
    entry = [];
  };
  for (const line of text.split("\n")) {
    const start: string | null = end === null ? endOfBlock(line) : null;
    if (end === null && start === null && isProse(line)) {
      if (listMark.test(line)) finishEntry();
      entry.push(line);
      continue;
    }
    finishEntry();
    wrapped.push(line);
    if (end === null) end = start;
    else if (line.trim() === end) end = null;
  }
  finishEntry();
  return wrapped.join("\n");
}

const listMark = /^ *(?:[-*]|\d+\.) +/;

function endOfBlock(line: string): string | null {
  const fence = /^ *(`{3,}|~{3,})/.exec(line)?.[1];
  const name = /^<!-- (\w+)(?:: \w+)? -->$/.exec(line)?.[1];
  return fence ?? (name === undefined ? null : `<!-- /${name} -->`);
}

function isProse(line: string): boolean {
  return line.trim() !== "" && !/^(?:#|\||<)/.test(line);
}

function wrapEntry(lines: readonly string[]): string[] {
  const [first = ""] = lines;
  const mark = listMark.exec(first)?.[0] ?? /^ */.exec(first)?.[0] ?? "";
  const indentation = " ".repeat(mark.length);
  const text = lines
    .map((line) => line.trim())
    .join(" ")
    .slice(mark.trim() === "" ? 0 : mark.trimStart().length);
  const wrapped: string[] = [];
  let current = mark;
  let isEmpty = true;
  for (const word of wordsOf(text)) {
    if (!isEmpty && current.length + 1 + word.length > proseWidth) {
      wrapped.push(current);
      current = indentation + word;
    } else current += isEmpty ? word : ` ${word}`;
    isEmpty = false;
  }
  return [...wrapped, current];
}

/**
 * Code and links stay on one line, and no line begins with text that Markdown would parse as a list, a heading, a quotation or a
 * table.
 */
function wordsOf(text: string): string[] {
  const words = text.match(/(?:`[^`]*`|\[(?:`[^`]*`|[^\]`])*\]\([^)]*\)|[^\s`])+/g) ?? [];
  return words.reduce<string[]>((kept, word) => {
    const last = kept.at(-1);
    if (last !== undefined && /^(?:[-*+=]+$|\d+[.)]$|[#>|])/.test(word)) kept[kept.length - 1] = `${last} ${word}`;
    else kept.push(word);
    return kept;
  }, []);
}
