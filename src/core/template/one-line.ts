/**
 * Turns untrusted text into one printable line. Each run of white space becomes one space. Control characters, lone surrogates
 * and invisible format characters (Unicode category Cf, which can hide or reverse text) are removed. Reads at most `max` UTF-16
 * units, so that 1 MB of text costs no more than a page.
 */
export function oneLine(text: string, max = 8_192): string {
  return text
    .slice(0, max)
    .replaceAll(/[\s\u0085]+/gu, " ")
    .replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]/gu, "")
    .trim();
}

/** As `oneLine`, but keeps line ends (as "\n") and tabs: for fenced blocks. */
export function printable(text: string): string {
  return text
    .replaceAll(/\r\n?|[\u0085\u2028\u2029]/gu, "\n")
    .replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]/gu, (character) => (character === "\n" || character === "\t" ? character : ""));
}
