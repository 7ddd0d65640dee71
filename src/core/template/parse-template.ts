import { parse, parser, parseWithoutProcessing } from "handlebars/dist/cjs/handlebars/compiler/base.js";
import { limits } from "../limits.ts";
import { getErrorMessage } from "../text/error-message.ts";
import { maskClosingBraces, findUnusedCharacter } from "./closing-braces.ts";
import { toOneLine } from "../text/one-line.ts";
import { type ParsedTemplate, readHandlebarsTree } from "./read-tree.ts";
import { type TextPosition, getTextPosition, type Template } from "./syntax.ts";
import { TemplateError, type TemplateProblem } from "./template-problem.ts";

/**
 * The limit on blocks that are open at once. It is checked before parsing: Handlebars' parser copies its stack for every token.
 */
const templateOpenBlocksMax = 200;
/** The nesting depth of blocks and subexpressions. Real templates need 5, and the evaluator is recursive. */
const templateDepthMax = 50;

/**
 * Parses a template by Handlebars' own grammar (4.7) and white space rules, and keeps the supported parts: expressions, paths,
 * if, unless, each, with, else chains, literals, subexpressions, hash arguments, white space control, comments.
 */
export function parseTemplate(source: string): ParsedTemplate {
  if (source.length > limits.templateSourceMax) {
    const message = `The template has ${source.length} characters; at most ${limits.templateSourceMax} are allowed. Shorten it.`;
    return { template: [], problems: [{ code: "TemplateTooLarge", line: 1, column: 1, message }] };
  }
  const overflow = findOpenBlocksOverflow(source);
  if (overflow !== null) return { template: [], problems: [buildTooDeepProblem(overflow)] };
  const mask = findUnusedCharacter(source);
  let tree: hbs.AST.Program;
  try {
    tree = parseBraces(source, mask);
  } catch (error) {
    return { template: [], problems: [toSyntaxProblem(error)] };
  }
  const tooDeep = findTooDeepNode(tree);
  if (tooDeep !== null) return { template: [], problems: [buildTooDeepProblem(tooDeep)] };
  return readHandlebarsTree(parse(tree), mask);
}

/** @throws TemplateError with the first problem. */
export function compileTemplate(source: string): Template {
  const { template, problems } = parseTemplate(source);
  const first = problems[0];
  if (first !== undefined) throw new TemplateError(first);
  return template;
}

/**
 * Parses `{"text": {{json summary}}}` too. Handlebars rejects it, because it reads the last three braces as the end of a `{{{`.
 * Only after that error, a brace that follows a tag is treated as text. A source that Handlebars can parse is never changed.
 */
function parseBraces(source: string, mask: string): hbs.AST.Program {
  try {
    return parseWithoutProcessing(source);
  } catch (error) {
    const isBrace = error instanceof Error && /got 'CLOSE_(UNESCAPED|RAW_BLOCK)'/.test(error.message);
    if (!isBrace) throw error;
    return parseWithoutProcessing(maskClosingBraces(source, mask));
  }
}

function buildTooDeepProblem(position: TextPosition): TemplateProblem {
  const message = `Blocks and subexpressions are nested more than ${templateDepthMax} deep. Flatten the template.`;
  return { code: "TemplateTooLarge", ...position, message };
}

/**
 * Finds the position at which the nesting is too deep for the parser. Counts open blocks, branches of else chains (treated as open
 * to the end) and the brackets of one tag. An estimate is enough, so tags are recognised by their first characters, even in
 * comments.
 */
function findOpenBlocksOverflow(source: string): TextPosition | null {
  let blocks = 0;
  let elseBranches = 0;
  let brackets = 0;
  for (const token of source.matchAll(/\{\{~?([#^/]|else\s)?|[()]/g)) {
    const [text, tag] = token;
    if (text === "(" || text === ")") brackets += text === "(" ? 1 : -1;
    else brackets = 0;
    if (tag === "/") blocks = Math.max(0, blocks - 1);
    else if (tag === "#" || tag === "^") blocks += 1;
    else if (tag !== undefined) elseBranches += 1;
    if (Math.max(blocks, elseBranches, brackets) > templateOpenBlocksMax) return getTextPosition(source, token.index);
  }
  return null;
}

/** Finds, without recursion, a position at which the tree is too deep for a recursive walk; null if there is none. */
function findTooDeepNode(tree: hbs.AST.Program): TextPosition | null {
  const open: { node: unknown; depth: number }[] = [{ node: tree, depth: 0 }];
  for (let item = open.pop(); item !== undefined; item = open.pop()) {
    if (typeof item.node !== "object" || item.node === null) continue;
    const node = item.node as { readonly type?: string; readonly loc?: hbs.AST.SourceLocation };
    const isNested = node.type === "BlockStatement" || node.type === "SubExpression";
    const depth = item.depth + (isNested ? 1 : 0);
    if (depth > templateDepthMax) return { line: node.loc?.start.line ?? 1, column: (node.loc?.start.column ?? 0) + 1 };
    for (const [key, child] of Object.entries(node)) if (key !== "loc") open.push({ node: child, depth });
  }
  return null;
}

/** Reads the position from Handlebars' message: "Parse error on line 3:\n…\nExpecting …, got …" or "… doesn't match … - 3:4". */
function toSyntaxProblem(error: unknown): TemplateProblem {
  const text = getErrorMessage(error);
  const atEnd = / - (\d+):(\d+)$/.exec(text);
  if (atEnd !== null) {
    const message = `${toOneLine(text.slice(0, atEnd.index))}.`;
    return { code: "TemplateSyntax", line: Number(atEnd[1]), column: Number(atEnd[2]) + 1, message };
  }
  const location = parser.lexer?.yylloc;
  const line = Number(/on line (\d+)/.exec(text)?.[1] ?? location?.first_line ?? 1);
  const column = location?.first_line === line ? location.first_column + 1 : 1;
  return { code: "TemplateSyntax", line, column, message: describeSyntaxError(text) };
}

function describeSyntaxError(text: string): string {
  const got = /got '(\w+)'/.exec(text)?.[1];
  if (got === "EOF") return "Unexpected end of template: a {{#block}} without its {{/block}}, or a {{ without its }}.";
  if (got === "INVALID" || /Lexical error/.test(text))
    return "This character is not allowed here. Put names that contain special characters [in brackets].";
  if (got === "OPEN_ENDBLOCK") return "A {{/block}} has no matching {{#block}}.";
  return "This is not valid Handlebars. Check the syntax here, and that each {{ has its }}.";
}
