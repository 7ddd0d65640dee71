import { toOneLine } from "./one-line.ts";

/**
 * An invisible word break. It stops GitHub's mention, issue and link filters, which read rendered text and ignore backslashes.
 */
const zeroWidthSpace = "\u200B";

const htmlEntities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };

/**
 * Escapes untrusted text as one line of literal Markdown. It cannot make emphasis, code, a heading, list, link, image, formula,
 * HTML, an HTML comment or a new table cell. A git host finds no @mention, #123, !123, GH-123, bare link or /command in it.
 */
export function escapeMarkdown(text: string): string {
  return escapeLineStart(
    breakReferences(toOneLine(text)).replaceAll(/[\\`*_[\]|~$<>&]/g, (character) => htmlEntities[character] ?? `\\${character}`),
  );
}

/** As `escapeMarkdown`, but for Discord, whose Markdown has no HTML entities. */
export function escapeDiscord(text: string): string {
  return escapeLineStart(breakReferences(toOneLine(text)).replaceAll(/[\\`*_[\]|~<>]/g, "\\$&"));
}

/** Escapes text for the field `text` of a Slack message, which a notification shows. The result has no mention and no link. */
export function escapeSlack(text: string): string {
  return breakReferences(toOneLine(text)).replaceAll(/[<>&]/g, (character) => htmlEntities[character] ?? "");
}

/** Escapes the start of a line, which could make a heading, a list, or one of GitLab's quick actions. */
function escapeLineStart(line: string): string {
  return line
    .replace(/^(?=[#+\-=])/, "\\")
    .replace(/^(\d{1,9})(?=[.)])/, "$1\\")
    .replace(/^(?=\/)/, zeroWidthSpace);
}

/**
 * A fenced block that its text cannot break out of: the fence is longer than any run of backticks inside. "<!--" is broken up, so
 * that a search in the raw page cannot mistake the text for one of our markers.
 */
export function formatFencedBlock(text: string, language: "text" | "yaml" = "text"): string {
  let longest = 2;
  for (const run of text.matchAll(/`+/g)) longest = Math.max(longest, run[0].length);
  const fence = "`".repeat(longest + 1);
  return `${fence}${language}\n${text.replaceAll("<!--", `<!${zeroWidthSpace}--`)}\n${fence}`;
}

/** A URL for a Markdown link. The characters that would end the link or a table's cell are percent-encoded. */
export function toMarkdownUrl({ href }: URL): string {
  return href.replaceAll(/[()|\\]/g, (it) => `%${it.charCodeAt(0).toString(16).toUpperCase()}`);
}

function breakReferences(text: string): string {
  return text
    .replaceAll("@", `@${zeroWidthSpace}`)
    .replaceAll(/[#!](?=\d)/g, `$&${zeroWidthSpace}`)
    .replaceAll(/\b(GH)-(?=\d)/gi, `$1-${zeroWidthSpace}`)
    .replaceAll(/:(?=\/\/)/g, `:${zeroWidthSpace}`)
    .replaceAll(/\b(www)\./gi, `$1${zeroWidthSpace}.`);
}
