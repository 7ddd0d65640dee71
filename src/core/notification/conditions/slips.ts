import { positionAt, type TextPosition } from "../../template/syntax.ts";

/** What people write who know another language, or who copy from a document. The parser names the wrong place for most of it. */
const slips: readonly (readonly [RegExp, (found: string) => string])[] = [
  [/[“”„‘’«»]/, (found) => `${found} is a curly quote. Write straight quotes, like "prod".`],
  [/(?<![\w.])and\b/i, (found) => `Write && for "${found}".`],
  [/(?<![\w.])or\b/i, (found) => `Write || for "${found}".`],
  [/(?<![\w.])not\s+in\b/i, (found) => `Write !(a in b) for "${found}".`],
  [/(?<![\w.])not\b(?!\s+in\b)/i, (found) => `Write ! for "${found}", and put the whole expression in quotes.`],
  [/=~/, () => `Write a.matches("pattern") for "=~".`],
  [/(?<![=!<>])(?:===|=)(?![=~])/, (found) => `Write == for "${found}".`],
  [/!==|<>/, (found) => `Write != for "${found}".`],
  [/(?<!&)&(?!&)|(?<!\|)\|(?!\|)/, (found) => `Write ${found}${found} for "${found}".`],
];

/** The first such slip in an expression that does not parse, with its remedy; null if it has none. */
export function slipIn(source: string): (TextPosition & { readonly message: string }) | null {
  const code = source.replaceAll(/"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/.*/g, (it) => " ".repeat(it.length));
  const found = slips.flatMap(([pattern, remedy]) => {
    const match = pattern.exec(code);
    return match === null ? [] : { offset: match.index, message: remedy(match[0]) };
  });
  const [first] = found.sort((one, other) => one.offset - other.offset);
  return first === undefined ? null : { ...positionAt(source, first.offset), message: first.message };
}
