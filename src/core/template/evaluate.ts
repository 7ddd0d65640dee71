import { templateStepsMax, templateOutputMax } from "./evaluate-limits.ts";
import { escapeTemplateValue, type Escaping, checkRawOutput } from "./escaping.ts";
import { stringifyValue, callHelper, isHelperResultSafe } from "./helpers.ts";
import { advanceJsonPosition, checkJsonInsertion, jsonStart, type JsonPosition } from "./json-position.ts";
import { isOpenRecord } from "./open-record.ts";
import type { ConditionNode, ContextNode, Expression, OutputNode, PathExpression, TextPosition, Template } from "./syntax.ts";
import { TemplateError, type TemplateProblemCode } from "./template-problem.ts";

export interface TemplateRenderOptions {
  /** Plain data, as JSON has it. */
  readonly context: object;
  readonly escaping: Escaping;
}

/**
 * Renders a template to the same bytes as Handlebars 4.7, with three exceptions: the escaping differs, a missing field is an
 * error and not an empty string, and two unescaped numbers at the very start ("{{{a}}}{{{b}}}") are not added up. Reads only own
 * data properties and runs no code from the data.
 *
 * @throws TemplateError for an unknown field, for `{{{x}}}` or unquoted text in JSON, for a JSON body that does not parse, and if
 * `templateStepsMax`, `templateOutputMax` or `limits.templateDataDepthMax` is exceeded.
 */
export function renderTemplate(template: Template, { context, escaping }: TemplateRenderOptions): string {
  const evaluation = new Evaluation(escaping);
  try {
    evaluation.run(template, { contexts: [context], frame: { values: { root: context }, parent: null } });
  } catch (error) {
    if (error instanceof RangeError) throw createError("TemplateBudget", start, error.message);
    throw error;
  }
  const text = evaluation.getOutput();
  if (escaping === "json") assertJson(text);
  return text;
}

/** The names in scope. `contexts[0]` is `this`, `contexts[1]` is `..`. The frame holds @index, @key, @first, @last and @root. */
interface Scope {
  readonly contexts: readonly unknown[];
  readonly frame: Frame;
}
interface Frame {
  readonly values: Readonly<Record<string, unknown>>;
  readonly parent: Frame | null;
}

/** The object that Handlebars gives to a block's body if the context is null. */
const nullContext: object = Object.freeze({});

class Evaluation {
  readonly #escaping: Escaping;
  readonly #pieces: string[] = [];
  #steps = 0;
  #units = 0;
  #json: JsonPosition = jsonStart;

  constructor(escaping: Escaping) {
    this.#escaping = escaping;
  }

  getOutput(): string {
    return this.#pieces.join("");
  }

  run(nodes: Template, scope: Scope): void {
    for (const node of nodes) {
      switch (node.kind) {
        case "content":
          this.#write(node.text, start);
          break;
        case "output":
          this.#print(node, scope);
          break;
        case "condition":
          this.#runCondition(node, scope);
          break;
        case "each":
          this.#runEach(node, scope);
          break;
        case "with":
          this.#runWith(node, scope);
          break;
      }
    }
  }

  #print(node: OutputNode, scope: Scope): void {
    const error = node.raw ? checkRawOutput(this.#escaping) : null;
    if (error !== null) throw createError(error.code, node.position, error.message);
    const value = this.#evaluate(node.value, scope);
    const text = stringifyValue(value);
    const isSafe = node.value.kind === "call" && isHelperResultSafe(node.value.helper, this.#escaping);
    if (this.#escaping === "json") this.#checkJsonOutput(node, { value, isJson: isSafe });
    this.#write(isSafe ? text : escapeTemplateValue(this.#escaping, text), node.position);
  }

  #checkJsonOutput(node: OutputNode, { value, isJson }: { value: unknown; isJson: boolean }): void {
    const plain = typeof value === "number" || typeof value === "boolean" ? "number" : "text";
    const error = checkJsonInsertion(this.#json, isJson ? "json" : plain);
    if (error !== null) throw createError("TemplateJson", node.position, error);
  }

  #runCondition(node: ConditionNode, scope: Scope): void {
    const value = this.#evaluate(node.value, scope);
    const includesZero = node.includeZero !== null && Boolean(this.#evaluate(node.includeZero, scope));
    const isTrue = !isEmpty(value) && (includesZero || Boolean(value));
    this.run(isTrue ? node.body : node.otherwise, keepContext(scope));
  }

  #runWith(node: ContextNode, scope: Scope): void {
    const value = this.#evaluate(node.value, scope);
    if (isEmpty(value)) this.run(node.otherwise, keepContext(scope));
    else this.run(node.body, enterContext(scope, value));
  }

  #runEach(node: ContextNode, scope: Scope): void {
    const value = this.#evaluate(node.value, scope);
    const entries = listEntries(value);
    if (entries.length === 0) this.run(node.otherwise, keepContext(scope));
    for (const [index, { key, item }] of entries.entries()) {
      this.#chargeStep(node.position);
      const values = { ...scope.frame.values, key, index, first: index === 0, last: index === entries.length - 1 };
      const { contexts } = enterContext(scope, item);
      this.run(node.body, { contexts, frame: { values, parent: scope.frame } });
    }
  }

  #evaluate(expression: Expression, scope: Scope): unknown {
    this.#chargeStep(expression.position);
    switch (expression.kind) {
      case "literal":
        return expression.value;
      case "path":
        return expression.isData ? lookUpData(expression, scope.frame) : lookUpField(expression, scope);
      case "call": {
        const value = callHelper(
          expression.helper,
          expression.parameters.map((it) => this.#evaluate(it, scope)),
        );
        // Results of nested helpers count as output, because each call may double the text.
        if (typeof value === "string" || Array.isArray(value)) this.#chargeOutput(value.length, expression.position);
        return value;
      }
    }
  }

  #write(text: string, position: TextPosition): void {
    this.#chargeStep(position);
    this.#chargeOutput(text.length, position);
    this.#pieces.push(text);
    if (this.#escaping === "json") this.#json = advanceJsonPosition(this.#json, text);
  }

  #chargeStep(position: TextPosition): void {
    this.#steps += 1;
    if (this.#steps <= templateStepsMax) return;
    throw createError(
      "TemplateBudget",
      position,
      `The template takes more than ${templateStepsMax} steps. Use fewer or shorter loops.`,
    );
  }

  #chargeOutput(units: number, position: TextPosition): void {
    this.#units += units;
    if (this.#units <= templateOutputMax) return;
    throw createError(
      "TemplateBudget",
      position,
      `The template produces more than ${templateOutputMax} characters. Use fewer or shorter loops.`,
    );
  }
}

const start: TextPosition = { line: 1, column: 1 };

/** The scope of a body that keeps the context. As in Handlebars, an empty object replaces a context that is null. */
function keepContext(scope: Scope): Scope {
  if (isPresent(scope.contexts[0])) return scope;
  return { ...scope, contexts: [nullContext, ...scope.contexts.slice(1)] };
}

/** The scope of a body with its own context. Handlebars adds a level for `../` only if the context changes. */
function enterContext(scope: Scope, context: unknown): Scope {
  const levels = isLooselyEqual(context, scope.contexts[0]) ? scope.contexts.slice(1) : scope.contexts;
  return { ...scope, contexts: [context, ...levels] };
}

/** As `==`, by which Handlebars compares contexts, but without calling the data's own `toString` or `valueOf`. */
function isLooselyEqual(a: unknown, b: unknown): boolean {
  const isObject = (value: unknown) => typeof value === "object" && value !== null;
  const primitive = (value: unknown, other: unknown) =>
    isObject(value) && !isObject(other) && isPresent(other) ? stringifyValue(value) : value;
  // oxlint-disable-next-line eqeqeq -- the same comparison as Handlebars'
  return primitive(a, b) == primitive(b, a);
}

function isPresent(value: unknown): boolean {
  return value !== null && value !== undefined;
}

/** The values that Handlebars treats as empty: false, null, "", an empty list; but not 0. */
function isEmpty(value: unknown): boolean {
  return Array.isArray(value) ? value.length === 0 : !value && value !== 0;
}

function listEntries(value: unknown): { key: string | number; item: unknown }[] {
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.map((item: unknown, key) => ({ key, item }));
  return Object.keys(value).map((key) => ({ key, item: getOwnProperty(value, key)?.value }));
}

function lookUpData(path: PathExpression, frame: Frame): unknown {
  let found: Frame | null = frame;
  for (let depth = 0; depth < path.depth && found !== null; depth += 1) found = found.parent;
  const [name = "", ...rest] = path.parts;
  if (found === null || !Object.hasOwn(found.values, name)) {
    throw createError(
      "TemplateUnknownField",
      path.position,
      `There is no "${path.text}" here. @index, @key, @first and @last exist only in {{#each}}.`,
    );
  }
  return followPath(found.values[name], rest, path);
}

function lookUpField(path: PathExpression, scope: Scope): unknown {
  if (path.depth >= scope.contexts.length) {
    throw createError("TemplateUnknownField", path.position, `"${path.text}" goes above the root context.`);
  }
  return followPath(scope.contexts[path.depth], path.parts, path);
}

/**
 * Follows a path through own data properties. A null on the way gives null, as in Handlebars. A missing list entry also gives
 * null: the length of a list depends on the data, so the index is not a mistake in the template.
 */
function followPath(value: unknown, parts: readonly string[], path: PathExpression): unknown {
  let reached = value;
  for (const part of parts) {
    if (reached === null || reached === undefined) return reached;
    const property = getOwnProperty(reached, part);
    if (property === undefined && Array.isArray(reached) && /^\d+$/.test(part)) return null;
    if (property === undefined && isOpenRecord(reached)) return null;
    if (property === undefined)
      throw createError("TemplateUnknownField", path.position, `There is no field "${path.text}" here.`);
    reached = property.value;
  }
  return reached;
}

/** Returns undefined for inherited properties and for getters. */
function getOwnProperty(value: unknown, name: string): { value: unknown } | undefined {
  const descriptor = Object.getOwnPropertyDescriptor(Object(value), name);
  return descriptor !== undefined && "value" in descriptor ? { value: descriptor.value as unknown } : undefined;
}

function assertJson(text: string): void {
  try {
    JSON.parse(text);
  } catch (error) {
    const reason = error instanceof SyntaxError ? error.message.replaceAll(/[\r\n]/g, " ").slice(0, 200) : "";
    throw createError("TemplateJson", start, `The rendered template is not JSON: ${reason}`);
  }
}

function createError(code: TemplateProblemCode, position: TextPosition, message: string): TemplateError {
  return new TemplateError({ code, line: position.line, column: position.column, message });
}
