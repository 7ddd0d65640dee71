import { type Document, isScalar, visit } from "yaml";
import type { YamlError } from "./yaml-errors.ts";

const expressionKeys: ReadonlySet<unknown> = new Set(["when", "deliveredWhen", "lostWhen"]);

const tagMessage = `YAML reads "!" as a tag, and drops it along with the next word. Quote the entire expression, for example when: '!endsFailure'.`;
const commentMessage = `"#" starts a comment, so this field has no value. Quote the value, for example "#deploys".`;

/** Finds unquoted values that begin with a YAML indicator (`!` or `#`). The parsed object no longer shows what was dropped. */
export function findLostValues(document: Document.Parsed, text: string): readonly YamlError[] {
  const found: YamlError[] = [];
  visit(document, {
    Pair(_, { key, value }) {
      const end = isScalar(key) ? key.range?.[1] : undefined;
      if (end === undefined || !isScalar(key)) return;
      const [, gap = "", sign] = /^(:[ \t]+)(!(?!!)|#(?=\w))/.exec(text.slice(end, end + 80)) ?? [];
      if (sign === "#" && isScalar(value) && value.value === null)
        found.push({ offset: end + gap.length, message: commentMessage });
      if (sign === "!" && expressionKeys.has(key.value)) found.push({ offset: end + gap.length, message: tagMessage });
    },
  });
  return found;
}
