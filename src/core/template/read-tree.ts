import { findClosestMatch } from "../text/suggest.ts";
import {
  blockNames,
  type BlockName,
  type Expression,
  helperNames,
  type HelperName,
  binaryHelpers,
  type PathExpression,
  type TextPosition,
  type Template,
  type TemplateNode,
} from "./syntax.ts";
import type { TemplateProblem, TemplateProblemCode } from "./template-problem.ts";

/** The result of parsing: the part that can be evaluated, and a problem for each unsupported part. */
export interface ParsedTemplate {
  readonly template: Template;
  readonly problems: readonly TemplateProblem[];
}

/**
 * Converts Handlebars' tree into our own, and reports each unsupported part. `mask` stands for "}" (`maskClosingBraces`). Recursive:
 * the tree's depth must be bounded.
 */
export function readHandlebarsTree(tree: hbs.AST.Program, mask: string): ParsedTemplate {
  const reader = new Reader(mask);
  return { template: reader.readProgram(tree), problems: reader.problems };
}

type Call = Pick<hbs.AST.MustacheStatement, "path" | "params" | "hash" | "loc">;

const unsupported: Readonly<Record<string, string>> = {
  PartialStatement: "Partials ({{> name}}) are not supported. Inline the text instead.",
  PartialBlockStatement: "Partials ({{#> name}}) are not supported. Inline the text instead.",
  Decorator: "Decorators ({{* name}}) are not supported. Remove them.",
  DecoratorBlock: "Inline partials and decorators ({{#* name}}) are not supported. Remove them.",
};

class Reader {
  readonly problems: TemplateProblem[] = [];
  readonly #mask: string;
  constructor(mask: string) {
    this.#mask = mask;
  }

  readProgram(program: hbs.AST.Program | undefined): TemplateNode[] {
    return (program?.body ?? []).flatMap((statement) => this.#readStatement(statement));
  }

  #readStatement(statement: hbs.AST.Statement): TemplateNode[] {
    switch (statement.type) {
      case "ContentStatement": {
        const text = (statement as hbs.AST.ContentStatement).value.replaceAll(this.#mask, "}");
        return text === "" ? [] : [{ kind: "content", text }];
      }
      case "CommentStatement":
        return [];
      case "MustacheStatement": {
        const mustache = statement as hbs.AST.MustacheStatement;
        const value = this.#readCall(mustache);
        return value === null ? [] : [{ kind: "output", raw: !mustache.escaped, value, position: getPosition(mustache) }];
      }
      case "BlockStatement":
        return this.#readBlock(statement as hbs.AST.BlockStatement);
      default:
        return this.#reject(
          statement,
          "TemplateUnsupported",
          unsupported[statement.type] ?? `${statement.type} is not supported.`,
        );
    }
  }

  #readBlock(block: hbs.AST.BlockStatement): TemplateNode[] {
    const path = toPath(block.path);
    const body = this.readProgram(block.program);
    const otherwise = this.readProgram(block.inverse);
    if ((block.openStrip as { open?: boolean }).open === undefined) {
      return this.#reject(
        block,
        "TemplateUnsupported",
        "Raw blocks ({{{{name}}}}) are not supported. Use \\{{ for a literal {{.",
      );
    }
    if ((block.program as { blockParams?: unknown } | undefined)?.blockParams !== undefined) {
      return this.#reject(
        block,
        "TemplateUnsupported",
        "Block parameters (as |name|) are not supported. Use this, @index and ../.",
      );
    }
    const name = path.text;
    if (!isBlockName(name)) return this.#reject(block, ...describeUnknownBlock(name));
    const value = this.#readParameters(block, name)?.[0] ?? null;
    const includeZero = this.#readIncludeZero(block, name);
    if (value === null) return [];
    const position = getPosition(block);
    switch (name) {
      case "if":
        return [{ kind: "condition", value, includeZero, body, otherwise, position }];
      case "unless":
        return [{ kind: "condition", value, includeZero, body: otherwise, otherwise: body, position }];
      case "each":
      case "with":
        return [{ kind: name, value, body, otherwise, position }];
    }
  }

  /** `name`, `name parameter` or `(name parameter)`. */
  #readCall(call: Call, isSubexpression = false): Expression | null {
    const path = toPath(call.path);
    const isHelperCall = isSubexpression || call.params.length > 0 || call.hash !== undefined;
    const name = path.text;
    if (isHelperName(name)) {
      this.#rejectHash(call, name);
      const parameters = this.#readParameters(call, name);
      return parameters && { kind: "call", helper: name, parameters, position: getPosition(call) };
    }
    if (isBlockName(name)) {
      this.#reject(call, "TemplateArguments", `${name} is a block: use {{#${name} …}} … {{/${name}}}.`);
      return null;
    }
    if (!isHelperCall) return path;
    this.#reject(call, "TemplateUnknownHelper", describeUnknownHelper(name));
    return null;
  }

  /** Returns null if the number of arguments is wrong or an argument was rejected. */
  #readParameters(call: Call, name: string): readonly Expression[] | null {
    const isBinary = binaryHelpers.has(name);
    if (call.params.length !== (isBinary ? 2 : 1)) {
      const allowed = isBinary ? "two arguments" : "one argument";
      this.#reject(call, "TemplateArguments", `${name} takes ${allowed}, but has ${call.params.length}.`);
      return null;
    }
    const parameters = call.params.map((it) => this.#readExpression(it)).filter((it) => it !== null);
    return parameters.length === call.params.length ? parameters : null;
  }

  #readExpression(node: hbs.AST.Expression): Expression | null {
    const position = getPosition(node);
    switch (node.type) {
      case "PathExpression":
        return toPath(node);
      case "SubExpression":
        return this.#readCall(node as hbs.AST.SubExpression, true);
      case "StringLiteral":
      case "NumberLiteral":
      case "BooleanLiteral":
        return {
          kind: "literal",
          value: (node as hbs.AST.StringLiteral | hbs.AST.NumberLiteral | hbs.AST.BooleanLiteral).value,
          position,
        };
      case "NullLiteral":
        return { kind: "literal", value: null, position };
      case "UndefinedLiteral":
        return { kind: "literal", value: undefined, position };
      default:
        this.#reject(node, "TemplateUnsupported", `${node.type} is not supported here.`);
        return null;
    }
  }

  #readIncludeZero(block: hbs.AST.BlockStatement, name: BlockName): Expression | null {
    let includeZero: Expression | null = null;
    for (const pair of block.hash?.pairs ?? []) {
      const isKnown = pair.key === "includeZero" && (name === "if" || name === "unless");
      if (!isKnown)
        this.#reject(pair, "TemplateArguments", `${name} has no argument "${pair.key}".${formatIncludeZeroHint(name)}`);
      else includeZero = this.#readExpression(pair.value);
    }
    return includeZero;
  }

  #rejectHash(call: Call, name: HelperName): void {
    for (const pair of call.hash?.pairs ?? []) this.#reject(pair, "TemplateArguments", `${name} has no argument "${pair.key}".`);
  }

  #reject(node: { loc: hbs.AST.SourceLocation }, code: TemplateProblemCode, message: string): [] {
    this.problems.push({ code, ...getPosition(node), message });
    return [];
  }
}

function getPosition({ loc }: { loc: hbs.AST.SourceLocation }): TextPosition {
  return { line: loc.start.line, column: loc.start.column + 1 };
}

/** A literal in place of a name counts as a name: `{{"a b"}}` is the field "a b". */
function toPath(node: hbs.AST.Expression): PathExpression {
  const position = getPosition(node);
  if (node.type === "PathExpression") {
    const { data: isData, depth, parts, original } = node as hbs.AST.PathExpression;
    return { kind: "path", isData, depth, parts, text: original, position };
  }
  const text = `${(node as hbs.AST.Literal & { readonly original: string | number | boolean }).original}`;
  return { kind: "path", isData: false, depth: 0, parts: [text], text, position };
}

function isBlockName(name: string): name is BlockName {
  return (blockNames as readonly string[]).includes(name);
}

function isHelperName(name: string): name is HelperName {
  return (helperNames as readonly string[]).includes(name);
}

function describeUnknownBlock(name: string): [TemplateProblemCode, string] {
  if (isHelperName(name)) return ["TemplateArguments", `${name} is not a block: use {{${name} …}}.`];
  const suggestion = findClosestMatch(name, blockNames);
  const hint =
    suggestion === null ? `Use {{#if ${name}}}, {{#each ${name}}} or {{#with ${name}}}.` : `Did you mean {{#${suggestion}}}?`;
  return ["TemplateUnknownHelper", `Unknown block "${name}". ${hint}`];
}

function describeUnknownHelper(name: string): string {
  const suggestion = findClosestMatch(name, helperNames);
  const hint = suggestion === null ? `Allowed: ${helperNames.join(", ")}.` : `Did you mean "${suggestion}"?`;
  return `Unknown helper "${name}". ${hint}`;
}

function formatIncludeZeroHint(name: BlockName): string {
  return name === "if" || name === "unless" ? " Allowed: includeZero." : "";
}
