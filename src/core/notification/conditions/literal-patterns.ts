import { quotePrintable } from "../../fields/format-value.ts";
import { type FieldRead, isWithinField } from "./field-reads.ts";

// `gitRepos.names` accepts patterns, so people write them in filters too. In a filter, only `matches` treats a string as a
// pattern.

/** A field that is compared with a string literal. */
export interface FieldComparison {
  readonly read: FieldRead;
  /** CEL's name of the operator or method. "@in" means that the field is a list, which is searched for the string. */
  readonly operator: string;
  readonly text: string;
}

const prefixNames = (owner: string, ...names: string[]) => names.map((it) => `${owner}.${it}`);

/**
 * The pattern characters that each field cannot contain. Any other field counts as free text. A HelmOp's `revision` may be "*".
 */
const impossibleCharacters: readonly { readonly characters: RegExp; readonly names: readonly string[] }[] = [
  {
    // These are enums, Kubernetes names and labels, and strings that are built from them.
    characters: /[*?^$|[\\+]/,
    names: [
      ["type", "harm", "relation", "installation", "alertKey"],
      ["app", "apps", "bundle", "cluster", "stage", "stages", "target"],
      prefixNames("gitRepo", "name", "namespace", "uid", "labels"),
      prefixNames("rollout", "phase", "clusters"),
      prefixNames("rollout.changes", "added.name", "changed.name", "removed.name"),
      prefixNames("rollout.failure", "kind", "clusters.cluster", "clusters.bundle"),
      prefixNames("rollout.waitingFor", "code", "cluster", "bundle"),
    ].flat(),
  },
  {
    // A branch may have "|" or "$", a chart's version "+", and a bot's login "[".
    characters: /[*?^\\]/,
    names: [
      ["commit", "previousCommit", "lastDeployedCommit", "rolledBackTo", "rolledBackFrom"],
      prefixNames("gitRepo", "branch", "owner", "repository", "project"),
      prefixNames("pullRequests", "author", "headSha", "mergeCommit"),
    ].flat(),
  },
  { characters: /\[/, names: ["gitRepo.branch"] },
  { characters: /[*^]/, names: ["gitRepo.repo", "commitUrl", "compareUrl", "pullRequests.url"] },
];

/** True if the text has a character of a pattern that the field cannot hold. */
export function isMeantAsPattern({ read, text }: FieldComparison): boolean {
  return impossibleCharacters.some(
    ({ characters, names }) => characters.test(text) && names.some((it) => isWithinField(read, it)),
  );
}

/** Explains that the string is not treated as a pattern, and suggests the intended expression. */
export function formatPatternWarning(comparison: FieldComparison): string {
  const { read, operator, text } = comparison;
  const method = suggestMethod(comparison);
  const call = operator === "@in" ? `exists(it, it.${method})` : method;
  const instead = `${operator === "_!=_" ? "!" : ""}${read.spelling}.${call}`;
  const quoting = operator === "_!=_" ? ", and quote the entire expression" : "";
  return `${quotePrintable(text)} is a literal string here, not a pattern, so it never matches ${read.spelling}. Use ${instead}${quoting}.`;
}

/** For `==`: "shop-*" gives `startsWith("shop-")`, "*-eu" gives `endsWith("-eu")`, and "a|b" gives `matches("^(a|b)$")`. */
function suggestMethod({ operator, text }: FieldComparison): string {
  const start = operator === "endsWith" || operator === "contains" ? "" : "^";
  const end = operator === "startsWith" || operator === "contains" ? "" : "$";
  const matches = (pattern: string) =>
    `matches(${quotePrintable(start + (pattern.includes("|") ? `(${pattern})` : pattern) + end)})`;
  const hasAnchor = /[$^]/.test(text.replaceAll("[^", ""));
  if (hasAnchor) return `matches(${quotePrintable(text)})`;
  const isRegularExpression = /[\\+(]|\.\*/.test(text) && !text.startsWith("*");
  if (isRegularExpression) return matches(text);
  const [, leadingStars, word, trailingStars] = /^(\**)([^*?|[]+)(\**)$/.exec(text) ?? [];
  if (word === undefined) return matches(text.replaceAll(".", "[.]").replaceAll("?", ".").replaceAll(/\*+/g, ".*"));
  if (leadingStars === "" && start !== "") return `startsWith(${quotePrintable(word)})`;
  return `${trailingStars === "" && end !== "" ? "endsWith" : "contains"}(${quotePrintable(word)})`;
}
