import { type ContentType, type Escaping, escapings, checkRawOutput } from "./escaping.ts";
import { advanceJsonPosition, isSameJsonPosition, type JsonPosition, checkJsonInsertion, jsonStart } from "./json-position.ts";
import { describeTemplateType, checkHelperCall, getHelperResultShape } from "./check-call.ts";
import { dryRunJsonTemplate } from "./json-dry-run.ts";
import { parseTemplate } from "./parse-template.ts";
import { contextShape, listFieldNames, getFieldShape, listFullFieldNames, type ValueShape, streamShape } from "./shape.ts";
import { findClosestMatch } from "../text/suggest.ts";
import type { ConditionNode, ContextNode, Expression, OutputNode, PathExpression, TextPosition, Template } from "./syntax.ts";
import type { TemplateProblem, TemplateProblemCode } from "./template-problem.ts";

/**
 * Finds all problems of a template, in line order; empty if it is valid. An unknown helper, or a field that is not in `shape`, is
 * a problem with a suggested name. `shape` is by default the documented context (core/event-schema/event-data.ts).
 */
export function checkTemplate(
  source: string,
  { contentType, shape = contextShape }: { readonly contentType: ContentType; readonly shape?: ValueShape },
): readonly TemplateProblem[] {
  const { template, problems } = parseTemplate(source);
  const escaping = escapings[contentType];
  const checker = new Checker({ escaping, root: shape, problems });
  const end = checker.checkNodes(template, { contexts: [shape], eachDepth: 0 }, jsonStart);
  if (escaping === "json" && problems.length === 0 && end.isInString)
    checker.add("TemplateJson", { line: 1, column: 1 }, "The body ends inside a string: a quote is missing.");
  const renderProblem = escaping === "json" && checker.problems.length === 0 ? dryRunJsonTemplate(template, shape) : null;
  if (renderProblem !== null) checker.problems.push(renderProblem);
  return checker.problems.toSorted((a, b) => a.line - b.line || a.column - b.column);
}

/** The fields that a valid template reads, each with its first use. A field is identified by its own object within `shape`. */
export function findTemplateReads(source: string, shape: ValueShape): ReadonlyMap<ValueShape, TextPosition> {
  const checker = new Checker({ escaping: escapings["text/plain"], root: shape, problems: [] });
  checker.checkNodes(parseTemplate(source).template, { contexts: [shape], eachDepth: 0 }, jsonStart);
  return checker.reads;
}

/** `contexts[0]` is the shape of `this`. A shape is null if its expression was already rejected. */
interface Scope {
  readonly contexts: readonly (ValueShape | null)[];
  readonly eachDepth: number;
}

class Checker {
  readonly problems: TemplateProblem[];
  readonly reads = new Map<ValueShape, TextPosition>();
  readonly #escaping: Escaping;
  readonly #root: ValueShape;

  constructor({ escaping, root, problems }: { escaping: Escaping; root: ValueShape; problems: readonly TemplateProblem[] }) {
    this.#escaping = escaping;
    this.#root = root;
    this.problems = [...problems];
  }

  /** Checks a sequence of nodes. Takes the JSON position before them and returns the position after them. */
  checkNodes(nodes: Template, scope: Scope, json: JsonPosition): JsonPosition {
    let position = json;
    for (const node of nodes) {
      if (node.kind === "content") position = advanceJsonPosition(position, node.text);
      else if (node.kind === "output") this.#checkOutput(node, scope, position);
      else position = this.#checkBlock(node, scope, position);
    }
    return position;
  }

  add(code: TemplateProblemCode, { line, column }: TextPosition, message: string): void {
    this.problems.push({ code, line, column, message });
  }

  #checkOutput(node: OutputNode, scope: Scope, json: JsonPosition): void {
    const shape = this.#checkExpression(node.value, scope);
    if (shape?.kind === "object") {
      const text = formatExpression(node.value);
      const [first] = listFieldNames(shape);
      const prefix = text === "." ? "" : `${text}.`;
      const example = first === undefined ? "" : `${prefix}${first}, …`;
      const hint = `Use one of its fields (${example}), or use {{json ${text}}}.`;
      this.add("TemplateType", node.position, `"${text}" is an object, which cannot be printed. ${hint}`);
    }
    const rawError = node.raw ? checkRawOutput(this.#escaping) : null;
    if (rawError !== null) {
      this.add(rawError.code, node.position, rawError.message);
      return;
    }
    if (this.#escaping !== "json") return;
    const isJson = node.value.kind === "call" && node.value.helper === "json";
    const isNumber = shape?.kind === "number" || shape?.kind === "boolean";
    const plain = isNumber ? "number" : "text";
    const error = shape === null ? null : checkJsonInsertion(json, isJson ? "json" : plain);
    if (error !== null) this.add("TemplateJson", node.position, error);
  }

  #checkBlock(node: ConditionNode | ContextNode, scope: Scope, json: JsonPosition): JsonPosition {
    const shape = this.#checkExpression(node.value, scope);
    if (node.kind === "condition" && node.includeZero !== null) this.#checkExpression(node.includeZero, scope);
    const end = this.checkNodes(node.body, this.#enterBlock(node, scope, shape), json);
    const otherwise = this.checkNodes(node.otherwise, scope, json);
    const isBalanced = isSameJsonPosition(end, otherwise) && (node.kind !== "each" || isSameJsonPosition(end, json));
    if (this.#escaping === "json" && !isBalanced) {
      this.add(
        "TemplateJson",
        node.position,
        "The branches of this block do not open and close the same quotes. Each branch must contain complete strings.",
      );
    }
    return otherwise;
  }

  #enterBlock(node: ConditionNode | ContextNode, scope: Scope, shape: ValueShape | null): Scope {
    if (node.kind === "condition") return scope;
    if (node.kind === "with") {
      const isThis = node.value.kind === "path" && !node.value.isData && node.value.depth === 0 && node.value.parts.length === 0;
      return isThis ? scope : { ...scope, contexts: [shape, ...scope.contexts] };
    }
    if (shape !== null && shape.kind !== "list" && shape.kind !== "nothing") {
      const text = formatExpression(node.value);
      const hint = shape.kind === "object" ? "Reference its fields, or use {{#with}}." : "Use {{#if}}.";
      this.add("TemplateType", node.value.position, `"${text}" is ${describeTemplateType(shape)}, not a list. ${hint}`);
    }
    const item = shape?.kind === "list" ? shape.item : null;
    return { contexts: [item, ...scope.contexts], eachDepth: scope.eachDepth + 1 };
  }

  #checkExpression(expression: Expression, scope: Scope): ValueShape | null {
    switch (expression.kind) {
      case "literal":
        return getLiteralShape(expression.value);
      case "path":
        return expression.isData ? this.#checkData(expression, scope) : this.#checkField(expression, scope);
      case "call": {
        const shapes = expression.parameters.map((it) => this.#checkExpression(it, scope));
        const error = checkHelperCall(expression, shapes, expression.parameters.map(formatExpression));
        if (error !== "") this.add("TemplateType", expression.parameters[0]?.position ?? expression.position, error);
        return getHelperResultShape(expression.helper, shapes);
      }
    }
  }

  #checkData(path: PathExpression, scope: Scope): ValueShape | null {
    const [name = "", ...rest] = path.parts;
    if (name === "root") return this.#followPath(scope.contexts.at(-1) ?? null, { path, parts: rest, before: "@root." });
    if (["index", "key", "first", "last"].includes(name) && rest.length === 0 && path.depth < scope.eachDepth) {
      return { kind: name === "index" || name === "key" ? "number" : "boolean" };
    }
    const message = `Unknown variable "${path.text}". Allowed in {{#each}}: @index, @key, @first, @last; everywhere: @root.`;
    this.add("TemplateUnknownField", path.position, message);
    return null;
  }

  #checkField(path: PathExpression, scope: Scope): ValueShape | null {
    if (path.depth >= scope.contexts.length) {
      this.add("TemplateUnknownField", path.position, `"${path.text}" goes above the root context. Remove the extra "../".`);
      return null;
    }
    return this.#followPath(scope.contexts[path.depth] ?? null, { path, parts: path.parts, before: "../".repeat(path.depth) });
  }

  #followPath(
    from: ValueShape | null,
    { path, parts, before }: { path: PathExpression; parts: readonly string[]; before: string },
  ): ValueShape | null {
    let shape = from;
    let reached = before;
    for (const part of parts) {
      if (shape === null || shape.kind === "nothing") return shape;
      const field = getFieldShape(shape, part);
      if (field === null) {
        this.add("TemplateUnknownField", path.position, describeUnknownField(path, { root: this.#root, shape, part, reached }));
        return null;
      }
      if (!this.reads.has(field)) this.reads.set(field, path.position);
      shape = field;
      reached += `${part}.`;
    }
    return shape;
  }
}

/** "Unknown field …", with a suggestion: a similar name, or the same name elsewhere in the context. */
function describeUnknownField(
  path: PathExpression,
  { root, shape, part, reached }: { root: ValueShape; shape: ValueShape; part: string; reached: string },
): string {
  if (root === streamShape && isInContext(path)) {
    const allowed = listFullFieldNames(root)
      .filter((name) => name.includes("."))
      .join(", ");
    return `"${path.text}" can change between messages, so it cannot be used in a name. Allowed: ${allowed}.`;
  }
  const what = `Unknown field "${path.text}".`;
  const names = listFieldNames(shape);
  const suggestion = findClosestMatch(part, names);
  if (suggestion !== null) return `${what} Did you mean "${reached}${suggestion}"?`;
  const elsewhere = listFullFieldNames(root).find((name) => name === path.parts.join(".") || name.endsWith(`.${part}`));
  if (elsewhere !== undefined) return `${what} Did you mean "${shape === root ? "" : "@root."}${elsewhere}"?`;
  if (shape.kind !== "object")
    return `${what} ${suggestFieldAccess(shape, { name: reached.replace(/\.$/, "") || "this", part })}`;
  return `${what} Allowed: ${names.map((name) => reached + name).join(", ")}.`;
}

/** The remedy for a template that reads a field of a value without fields. */
function suggestFieldAccess(shape: ValueShape, { name, part }: { name: string; part: string }): string {
  const what = `"${name}" is ${describeTemplateType(shape)}`;
  if (shape.kind !== "list") return `${what}: use {{${name}}}.`;
  const inside = getFieldShape(shape.item, part) === null ? "…" : `{{${part}}}`;
  return `${what}: use {{#each ${name}}}${inside}{{/each}}.`;
}

/** True if other templates, which see a whole event, have the field. */
function isInContext({ parts }: PathExpression): boolean {
  const names = parts[0] === "root" ? parts.slice(1) : parts;
  return names.reduce<ValueShape | null>((shape, name) => shape && getFieldShape(shape, name), contextShape) !== null;
}

function getLiteralShape(value: unknown): ValueShape {
  if (typeof value === "number") return { kind: "number" };
  if (typeof value === "boolean") return { kind: "boolean" };
  return { kind: typeof value === "string" ? "text" : "nothing" };
}

function formatExpression(expression: Expression): string {
  switch (expression.kind) {
    case "literal":
      return String(expression.value);
    case "path":
      return expression.text;
    case "call":
      return [expression.helper, ...expression.parameters.map(formatExpression)].join(" ");
  }
}
