import { getTextPosition, type TextPosition } from "../../template/syntax.ts";

/**
 * Syntax from other languages, and characters that were copied from documents. The parser reports the wrong position for most of
 * these.
 */
const typos: readonly (readonly [RegExp, (found: string) => string])[] = [
  [/[“”„‘’«»]/, (found) => `${found} is a curly quote. Use straight quotes, as in "prod".`],
  [/(?<![\w.])and\b/i, (found) => `Use && instead of "${found}".`],
  [/(?<![\w.])or\b/i, (found) => `Use || instead of "${found}".`],
  [/(?<![\w.])not\s+in\b/i, (found) => `Use !(a in b) instead of "${found}".`],
  [/(?<![\w.])not\b(?!\s+in\b)/i, (found) => `Use ! instead of "${found}", and quote the entire expression.`],
  [/=~/, () => `Use a.matches("pattern") instead of "=~".`],
  [/(?<![=!<>])(?:===|=)(?![=~])/, (found) => `Use == instead of "${found}".`],
  [/!==|<>/, (found) => `Use != instead of "${found}".`],
  [/(?<!&)&(?!&)|(?<!\|)\|(?!\|)/, (found) => `Use ${found}${found} instead of "${found}".`],
];

/** The first such typo in an expression that does not parse, with its remedy; null if it has none. */
export function findConditionTypo(source: string): (TextPosition & { readonly message: string }) | null {
  const code = source.replaceAll(/"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/.*/g, (it) => " ".repeat(it.length));
  const found = typos.flatMap(([pattern, remedy]) => {
    const match = pattern.exec(code);
    return match === null ? [] : { offset: match.index, message: remedy(match[0]) };
  });
  const [first] = found.sort((one, other) => one.offset - other.offset);
  return first === undefined ? null : { ...getTextPosition(source, first.offset), message: first.message };
}
