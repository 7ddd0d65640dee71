import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  visit,
  type YAMLError,
  type YAMLMap,
} from "yaml";
import { limits } from "../../core/limits.ts";
import { quotePrintable } from "../../core/fields/format-value.ts";

/** A YAML error. `offset` counts UTF-16 code units from the start of the file. */
export interface YamlError {
  readonly offset: number;
  readonly message: string;
}

/** Control characters that YAML and kubectl reject (all but tab, LF, CR and NEL), and U+FFFD, which marks invalid UTF-8. */
const invalidCharacter = /[^\t\n\r\x20-\x7e\x85\xa0-\ufffc\u{10000}-\u{10ffff}]/u;

/** The first character that YAML does not allow, or that kubectl misreads; null if there is none. */
export function findInvalidCharacter(text: string): YamlError | null {
  const found = invalidCharacter.exec(text);
  if (found === null) return findBareCarriageReturn(text);
  const name = `U+${(found[0].codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
  const isOtherEncoding = /[\0\ufffd]/.test(text);
  const message = isOtherEncoding
    ? "This is not UTF-8 text. Save the file as UTF-8."
    : `This is the control character ${name}, which YAML does not allow. Remove it.`;
  return { offset: found.index, message };
}

/** kubectl splits a file into documents only at lines that end with LF. So such a file is rejected, and not converted. */
function findBareCarriageReturn(text: string): YamlError | null {
  const offset = text.search(/\r(?![\r\n]|$)/);
  return offset === -1 ? null : { offset, message: "This line ends with a bare CR. Save the file with LF or CRLF line endings." };
}

/**
 * The errors of a document, at most `limits.problemsMax`. Parse the document with `uniqueKeys: false`: the parser's own check
 * compares all pairs of keys, which takes minutes for 100,000 keys.
 */
export function listYamlErrors(document: Document.Parsed, text: string): readonly YamlError[] {
  if (document.errors.length === 0)
    return [...findDuplicateKeys(document), ...findAliasErrors(document)].slice(0, limits.problemsMax);
  const artifact = findPasteArtifact(text);
  return artifact === null ? keepRootCauses(document.errors).slice(0, limits.problemsMax) : [artifact];
}

/** Finds characters that were copied from a web page with an example. The parser reports them at the wrong position. */
function findPasteArtifact(text: string): YamlError | null {
  const fence = /^(?:```|~~~)/m.exec(text);
  if (fence !== null) {
    return { offset: fence.index, message: "This line is a Markdown code fence. Remove it and the closing fence." };
  }
  const space = /(?::|^ *)\u00a0/m.exec(text);
  if (space === null) return null;
  const message = "This is a non-breaking space, possibly copied from a web page. Use a regular space.";
  return { offset: space.index + space[0].length - 1, message };
}

/** Keeps only the root cause: after a tab or too deep nesting, the parser reports all that follows as errors. */
function keepRootCauses(errors: readonly YAMLError[]): readonly YamlError[] {
  const tabs = errors.filter((it) => it.code === "TAB_AS_INDENT");
  const exhausted = errors.filter((it) => it.code === "RESOURCE_EXHAUSTION").slice(0, 1);
  const causes = [tabs, exhausted].find((it) => it.length > 0) ?? errors;
  return causes.map(({ code, pos, message }) => ({ offset: pos[0], message: describeParseError(code, message) }));
}

function describeParseError(code: string, message: string): string {
  if (code === "TAB_AS_INDENT") return "Invalid YAML: tabs are not allowed for indentation. Use spaces.";
  if (code === "RESOURCE_EXHAUSTION") return "The nesting is too deep to parse. A Notification needs far fewer levels.";
  return `Invalid YAML: ${message.split("\n", 1)[0] ?? ""}.`;
}

function findDuplicateKeys(document: Document.Parsed): readonly YamlError[] {
  const errors: YamlError[] = [];
  visit(document, {
    Map(_, { items }: YAMLMap) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        const { value } = key;
        const message = `${quotePrintable(String(value))} appears twice in one object. Remove the duplicate.`;
        if (seen.has(value)) errors.push({ offset: getOffset(key), message });
        seen.add(value);
      }
    },
  });
  return errors;
}

function findAliasErrors(document: Document.Parsed): readonly YamlError[] {
  const unknown = findUnknownAliases(document);
  if (unknown.length > 0) return unknown;
  try {
    document.toJS({ maxAliasCount: limits.yamlAliasesMax });
    return [];
  } catch (error) {
    const isMerge = !(error instanceof ReferenceError);
    const message = isMerge
      ? "<< requires an object or an alias (*name) of an object. List the fields explicitly."
      : "The aliases (*name) in this document make it too large. Replace them with their values.";
    return [{ offset: getOffset(findFirstNode(document, isMerge ? isBadMerge : isAlias)), message }];
  }
}

function findUnknownAliases(document: Document.Parsed): readonly YamlError[] {
  const errors: YamlError[] = [];
  const anchors = new Set<string>();
  visit(document, {
    Node(_, node) {
      if (!isAlias(node)) anchors.add(node.anchor ?? "");
      else if (!anchors.has(node.source)) {
        const message = `There is no anchor ${quotePrintable(`&${node.source}`)} before this alias. A string that starts with * must be quoted.`;
        errors.push({ offset: getOffset(node), message });
      }
    },
  });
  return errors;
}

function isBadMerge(node: Node | Pair): boolean {
  if (isNode(node) || !isScalar(node.key) || node.key.source !== "<<") return false;
  return !isMap(node.value) && !isAlias(node.value) && !isSeq(node.value);
}

function findFirstNode(document: Document.Parsed, predicate: (node: Node | Pair) => boolean): unknown {
  let found: unknown = null;
  const visitNode = (_: unknown, node: Node | Pair) => {
    if (!predicate(node)) return undefined;
    found = isNode(node) ? node : node.key;
    return visit.BREAK;
  };
  visit(document, { Node: visitNode, Pair: visitNode });
  return found ?? document.contents;
}

function getOffset(node: unknown): number {
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}
