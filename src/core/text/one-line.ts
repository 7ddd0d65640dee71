const joiner = String.raw`[\u200C\u200D]`;
/** What a joiner can shape: a letter or a mark outside ASCII, or a part of an emoji. */
const shaped = String.raw`[[\p{L}\p{M}\p{Extended_Pictographic}\p{Emoji_Modifier}]--\p{ASCII}]`;
/**
 * Matches invisible characters. The group keeps the flags of England, Scotland and Wales, which are spelled with invisible tags.
 */
const invisible = new RegExp(String.raw`(\p{RGI_Emoji_Tag_Sequence})|[[\p{Cc}\p{Cf}\p{Cs}]--${joiner}--[\n\t]]`, "gv");
/**
 * Matches a joiner that shapes nothing, and so can only hide something. Persian, the scripts of India and emoji need the others.
 */
const unneededJoiner = new RegExp(String.raw`${joiner}(?<!${shaped}.)(?!(?<=\S.)${shaped})`, "gv");

/**
 * Turns untrusted text into one printable line. Each run of white space becomes one space. Control characters, lone surrogates
 * and invisible format characters (Unicode category Cf, which can hide or reverse text) are removed, except those that a word or
 * an emoji needs. Reads at most `max` UTF-16 units, so that 1 MB of text costs no more than a page.
 */
export function toOneLine(text: string, max = 8_192): string {
  return stripInvisible(text.slice(0, max).replaceAll(/[\s\u0085]+/gu, " ")).trim();
}

/** Like `toOneLine`, but removes all invisible characters, because two names that look the same must be equal. */
export function toOneLineName(text: string, max?: number): string {
  return toOneLine(text, max).replaceAll(/\p{Cf}/gu, "");
}

/** Like `toOneLine`, but keeps tabs and line breaks, which become line feeds. For fenced blocks. */
export function toPrintable(text: string): string {
  return stripInvisible(text.replaceAll(/\r\n?|[\u0085\u2028\u2029]/gu, "\n"));
}

function stripInvisible(text: string): string {
  return text.replaceAll(invisible, "$1").replaceAll(unneededJoiner, "");
}
