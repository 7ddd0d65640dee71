/** The files and commands that Secrets are created from often add a newline by accident. */
export function trimTrailingNewlines(text: string): string {
  return text.replace(/(?:\r?\n)+$/, "");
}
