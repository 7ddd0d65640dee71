/** A position in a template. Line and column count from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** The position of the character at `index`. */
export function getTextPosition(source: string, index: number): TextPosition {
  const lines = source.slice(0, index).split("\n");
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** A template that can be rendered any number of times. */
export type Template = readonly TemplateNode[];

/** A node of a template as it is evaluated and checked: the supported subset of Handlebars' tree. */
export type TemplateNode = ContentNode | OutputNode | ConditionNode | ContextNode;

export interface ContentNode {
  readonly kind: "content";
  readonly text: string;
}

/** `{{x}}`, or `{{{x}}}` if `raw`. */
export interface OutputNode {
  readonly kind: "output";
  readonly raw: boolean;
  readonly value: Expression;
  readonly position: TextPosition;
}

/** `{{#if}}`, and `{{#unless}}` with its branches exchanged. */
export interface ConditionNode {
  readonly kind: "condition";
  readonly value: Expression;
  readonly includeZero: Expression | null;
  readonly body: readonly TemplateNode[];
  readonly otherwise: readonly TemplateNode[];
  readonly position: TextPosition;
}

/** `{{#each}}` and `{{#with}}`, whose bodies have a context of their own. */
export interface ContextNode {
  readonly kind: "each" | "with";
  readonly value: Expression;
  readonly body: readonly TemplateNode[];
  readonly otherwise: readonly TemplateNode[];
  readonly position: TextPosition;
}

export type Expression = LiteralExpression | PathExpression | CallExpression;

export interface LiteralExpression {
  readonly kind: "literal";
  readonly value: string | number | boolean | null | undefined;
  readonly position: TextPosition;
}

/** `a.b`, `this`, `../a`; `@index` if `isData`. No parts: the context itself. */
export interface PathExpression {
  readonly kind: "path";
  readonly isData: boolean;
  /** How many `../`. */
  readonly depth: number;
  readonly parts: readonly string[];
  /** The path as the template writes it. */
  readonly text: string;
  readonly position: TextPosition;
}

export interface CallExpression {
  readonly kind: "call";
  readonly helper: HelperName;
  /** As many as the helper takes (`binaryHelpers`). */
  readonly parameters: readonly Expression[];
  readonly position: TextPosition;
}

/** The helpers that an expression may call. `if`, `unless`, `each` and `with` are blocks. */
export const helperNames = [
  "json",
  "md",
  "short",
  "hash",
  "date",
  "seconds",
  "cut",
  "more",
  "eq",
  "lt",
  "gt",
  "discord",
  "slack",
] as const;
export type HelperName = (typeof helperNames)[number];
/** The helpers that take two arguments; all others take one. */
export const binaryHelpers: ReadonlySet<string> = new Set<HelperName>(["cut", "more", "eq", "lt", "gt"]);
export const blockNames = ["if", "unless", "each", "with"] as const;
export type BlockName = (typeof blockNames)[number];
