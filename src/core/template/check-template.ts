import { type ContentType, type Escaping, escapings, rawRefusal } from "./escaping.ts";
import { afterJson, isSameJsonPosition, type JsonPosition, jsonRefusal, jsonStart } from "./json-position.ts";
import { aKind, callComplaint, resultOf } from "./check-call.ts";
import { jsonTrial } from "./json-trial.ts";
import { parseTemplate } from "./parse-template.ts";
import { contextShape, fieldNames, fieldOf, fullNames, type ValueShape, streamShape } from "./shape.ts";
import { nearest } from "../text/suggest.ts";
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
  const end = checker.nodes(template, { contexts: [shape], isInEach: 0 }, jsonStart);
  if (escaping === "json" && problems.length === 0 && end.isInString)
    checker.add("TemplateJson", { line: 1, column: 1 }, "The body ends inside a string: a quote is missing.");
  const trial = escaping === "json" && checker.problems.length === 0 ? jsonTrial(template, shape) : null;
  if (trial !== null) checker.problems.push(trial);
  return checker.problems.toSorted((a, b) => a.line - b.line || a.column - b.column);
}

/** The fields that a valid template reads, each with its first use. A field is known by its own object within `shape`. */
export function fieldsReadBy(source: string, shape: ValueShape): ReadonlyMap<ValueShape, TextPosition> {
  const checker = new Checker({ escaping: escapings["text/plain"], root: shape, problems: [] });
  checker.nodes(parseTemplate(source).template, { contexts: [shape], isInEach: 0 }, jsonStart);
  return checker.reads;
}

/** `contexts[0]` is the shape of `this`. A shape is null if its expression was already refused. */
interface Scope {
  readonly contexts: readonly (ValueShape | null)[];
  readonly isInEach: number;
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
  nodes(nodes: Template, scope: Scope, json: JsonPosition): JsonPosition {
    let position = json;
    for (const node of nodes) {
      if (node.kind === "content") position = afterJson(position, node.text);
      else if (node.kind === "output") this.#output(node, scope, position);
      else position = this.#block(node, scope, position);
    }
    return position;
  }

  add(code: TemplateProblemCode, { line, column }: TextPosition, message: string): void {
    this.problems.push({ code, line, column, message });
  }

  #output(node: OutputNode, scope: Scope, json: JsonPosition): void {
    const shape = this.#expression(node.value, scope);
    if (shape?.kind === "object") {
      const text = textOf(node.value);
      const [first] = fieldNames(shape);
      const hint = `Use one of its fields (${first === undefined ? "" : `${text === "." ? "" : `${text}.`}${first}, …`}), or use {{json ${text}}}.`;
      this.add("TemplateType", node.position, `"${text}" is an object, which cannot be printed. ${hint}`);
    }
    const raw = node.raw ? rawRefusal(this.#escaping) : null;
    if (raw !== null) {
      this.add(raw.code, node.position, raw.message);
      return;
    }
    if (this.#escaping !== "json") return;
    const isJson = node.value.kind === "call" && node.value.helper === "json";
    const isNumber = shape?.kind === "number" || shape?.kind === "boolean";
    const plain = isNumber ? "number" : "text";
    const refusal = shape === null ? null : jsonRefusal(json, isJson ? "json" : plain);
    if (refusal !== null) this.add("TemplateJson", node.position, refusal);
  }

  #block(node: ConditionNode | ContextNode, scope: Scope, json: JsonPosition): JsonPosition {
    const shape = this.#expression(node.value, scope);
    if (node.kind === "condition" && node.includeZero !== null) this.#expression(node.includeZero, scope);
    const end = this.nodes(node.body, this.#inside(node, scope, shape), json);
    const otherwise = this.nodes(node.otherwise, scope, json);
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

  #inside(node: ConditionNode | ContextNode, scope: Scope, shape: ValueShape | null): Scope {
    if (node.kind === "condition") return scope;
    if (node.kind === "with") {
      const isThis = node.value.kind === "path" && !node.value.isData && node.value.depth === 0 && node.value.parts.length === 0;
      return isThis ? scope : { ...scope, contexts: [shape, ...scope.contexts] };
    }
    if (shape !== null && shape.kind !== "list" && shape.kind !== "nothing") {
      const text = textOf(node.value);
      const hint = shape.kind === "object" ? "Reference its fields, or use {{#with}}." : "Use {{#if}}.";
      this.add("TemplateType", node.value.position, `"${text}" is ${aKind(shape)}, not a list. ${hint}`);
    }
    const item = shape?.kind === "list" ? shape.item : null;
    return { contexts: [item, ...scope.contexts], isInEach: scope.isInEach + 1 };
  }

  #expression(expression: Expression, scope: Scope): ValueShape | null {
    switch (expression.kind) {
      case "literal":
        return literalShape(expression.value);
      case "path":
        return expression.isData ? this.#data(expression, scope) : this.#field(expression, scope);
      case "call": {
        const shapes = expression.parameters.map((it) => this.#expression(it, scope));
        const complaint = callComplaint(expression, shapes, expression.parameters.map(textOf));
        if (complaint !== "") this.add("TemplateType", expression.parameters[0]?.position ?? expression.position, complaint);
        return resultOf(expression.helper, shapes);
      }
    }
  }

  #data(path: PathExpression, scope: Scope): ValueShape | null {
    const [name = "", ...rest] = path.parts;
    if (name === "root") return this.#follow(scope.contexts.at(-1) ?? null, { path, parts: rest, before: "@root." });
    if (["index", "key", "first", "last"].includes(name) && rest.length === 0 && path.depth < scope.isInEach) {
      return { kind: name === "index" || name === "key" ? "number" : "boolean" };
    }
    const message = `Unknown variable "${path.text}". Allowed in {{#each}}: @index, @key, @first, @last; everywhere: @root.`;
    this.add("TemplateUnknownField", path.position, message);
    return null;
  }

  #field(path: PathExpression, scope: Scope): ValueShape | null {
    if (path.depth >= scope.contexts.length) {
      this.add("TemplateUnknownField", path.position, `"${path.text}" goes above the root context. Remove the extra "../".`);
      return null;
    }
    return this.#follow(scope.contexts[path.depth] ?? null, { path, parts: path.parts, before: "../".repeat(path.depth) });
  }

  #follow(
    from: ValueShape | null,
    { path, parts, before }: { path: PathExpression; parts: readonly string[]; before: string },
  ): ValueShape | null {
    let shape = from;
    let reached = before;
    for (const part of parts) {
      if (shape === null || shape.kind === "nothing") return shape;
      const field = fieldOf(shape, part);
      if (field === null) {
        this.add("TemplateUnknownField", path.position, unknownField(path, { root: this.#root, shape, part, reached }));
        return null;
      }
      if (!this.reads.has(field)) this.reads.set(field, path.position);
      shape = field;
      reached += `${part}.`;
    }
    return shape;
  }
}

/** "There is no field …", with a suggestion: a similar name, or the same name elsewhere in the context. */
function unknownField(
  path: PathExpression,
  { root, shape, part, reached }: { root: ValueShape; shape: ValueShape; part: string; reached: string },
): string {
  if (root === streamShape && isInContext(path)) {
    const allowed = fullNames(root)
      .filter((name) => name.includes("."))
      .join(", ");
    return `"${path.text}" can change between messages, so it cannot be used in a name. Allowed: ${allowed}.`;
  }
  const what = `Unknown field "${path.text}".`;
  const names = fieldNames(shape);
  const near = nearest(part, names);
  if (near !== null) return `${what} Did you mean "${reached}${near}"?`;
  const elsewhere = fullNames(root).find((name) => name === path.parts.join(".") || name.endsWith(`.${part}`));
  if (elsewhere !== undefined) return `${what} Did you mean "${shape === root ? "" : "@root."}${elsewhere}"?`;
  if (shape.kind !== "object") return `${what} ${withoutFields(shape, { name: reached.replace(/\.$/, "") || "this", part })}`;
  return `${what} Allowed: ${names.map((name) => reached + name).join(", ")}.`;
}

/** The remedy for a template that reads a field of a value without fields. */
function withoutFields(shape: ValueShape, { name, part }: { name: string; part: string }): string {
  const what = `"${name}" is ${aKind(shape)}`;
  if (shape.kind !== "list") return `${what}: use {{${name}}}.`;
  const inside = fieldOf(shape.item, part) === null ? "…" : `{{${part}}}`;
  return `${what}: use {{#each ${name}}}${inside}{{/each}}.`;
}

/** True if other templates, which see a whole event, have the field. */
function isInContext({ parts }: PathExpression): boolean {
  const names = parts[0] === "root" ? parts.slice(1) : parts;
  return names.reduce<ValueShape | null>((shape, name) => shape && fieldOf(shape, name), contextShape) !== null;
}

function literalShape(value: unknown): ValueShape {
  if (typeof value === "number") return { kind: "number" };
  if (typeof value === "boolean") return { kind: "boolean" };
  return { kind: typeof value === "string" ? "text" : "nothing" };
}

function textOf(expression: Expression): string {
  switch (expression.kind) {
    case "literal":
      return String(expression.value);
    case "path":
      return expression.text;
    case "call":
      return [expression.helper, ...expression.parameters.map(textOf)].join(" ");
  }
}
