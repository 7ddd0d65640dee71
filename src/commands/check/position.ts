import { isAlias, isCollection, isMap, isPair, isScalar, type Document, type LineCounter, type Node, type Pair } from "yaml";
import type { Problem } from "../../core/notification/rule.ts";
import type { ProblemCode } from "../../core/fields/problem-codes.ts";

/** Both count from 1. */
export interface FilePosition {
  readonly line: number;
  readonly column: number;
}

/** One document of a file, with the data that maps its offsets to lines. */
export interface SourceDocument {
  readonly document: Document;
  readonly lines: LineCounter;
  readonly text: string;
}

/** Problems that apply to a key and not to its value. */
const keyProblemCodes = new Set<string>([
  "DuplicateHeader",
  "InvalidHeaderName",
  "RenamedField",
  "ReservedHeader",
  "UnknownField",
  "UnusedField",
] satisfies readonly ProblemCode[]);

/**
 * The position of a problem. This is the value at its path, except:
 * - the key, if the problem applies to the key
 * - a position inside the string, if the problem has `at`
 * - the last existing node of the path, if a field is missing
 */
export function locateProblem({ path, code, at }: Problem, located: SourceDocument): FilePosition {
  const { pair, node } = findLastNode(path, located.document);
  if (at !== undefined && isScalar(node)) return locateInString(node, { at, located });
  const isKey = pair !== null && (keyProblemCodes.has(code) || isCollection(node) || node === null);
  const target = isKey ? pair.key : node;
  return getStartPosition(target as Node | null, located);
}

interface PathNode {
  readonly pair: Pair | null;
  readonly node: Node | null;
}

/** Follows the path as far as it exists. */
function findLastNode(path: Problem["path"], document: Document): PathNode {
  let found: PathNode = { pair: null, node: document.contents };
  for (const key of path) {
    const next = getChild(found.node, { key, document });
    if (next === null) return found;
    found = next;
  }
  return found;
}

function getChild(parent: Node | null, { key, document }: { key: string | number; document: Document }): PathNode | null {
  const node = isAlias(parent) ? (parent.resolve(document) ?? null) : parent;
  if (!isCollection(node)) return null;
  if (!isMap(node)) {
    const item = typeof key === "number" ? node.items[key] : undefined;
    return item === undefined || isPair(item) ? null : { pair: null, node: item as Node };
  }
  const pair = node.items.find((it) => getKeyName(it.key) === String(key));
  return pair === undefined ? null : { pair, node: getValueNode(pair.value) };
}

/** The property name of a key. Even a complex key, as in `[a]: b`, has one. */
function getKeyName(key: unknown): string {
  return isScalar(key) && key.value === null ? "" : String(key).trim();
}

/** An omitted value has a node of length 0. Returns null for it, because the key is the better position. */
function getValueNode(value: unknown): Node | null {
  const node = value as Node | null;
  return isScalar(node) && node.value === null ? null : node;
}

export function toFilePosition(offset: number, lines: LineCounter): FilePosition {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(line, 1), column: Math.max(col, 1) };
}

function getStartPosition(node: Node | null, { lines }: SourceDocument): FilePosition {
  return toFilePosition(node?.range?.[0] ?? 0, lines);
}

/**
 * A position inside a string. It is exact for a block (`|`) and for a one-line string without escapes. Otherwise it is the start
 * of the string, because folding and escapes are hard to map back.
 */
function locateInString(node: Node, { at, located }: { at: FilePosition; located: SourceDocument }): FilePosition {
  const start = getStartPosition(node, located);
  if (!isScalar(node) || !node.range) return start;
  const source = located.text.slice(node.range[0], node.range[1]);
  if (node.type === "BLOCK_LITERAL") {
    const body = source.slice(source.indexOf("\n") + 1);
    // A header such as `|2` gives the indentation relative to the parent node, which is not known here.
    if (/^\|[+-]?[1-9]/.test(source)) return start;
    const indent = /^(?:[ \t]*\n)*( *)/.exec(body)?.[1]?.length ?? 0;
    return { line: start.line + at.line, column: indent + at.column };
  }
  const isPlain = !source.includes("\n") && at.line === 1;
  const quote = /^["']/.exec(source)?.[0] ?? "";
  const inner = source.slice(quote.length, source.length - quote.length);
  return isPlain && inner === node.value ? { line: start.line, column: start.column + quote.length + at.column - 1 } : start;
}
