import type { TextPosition } from "./syntax.ts";

/** These codes are stable. The messages are for people and may change. */
export type TemplateProblemCode =
  | "TemplateSyntax"
  | "TemplateTooLarge"
  | "TemplateUnsupported"
  | "TemplateUnknownField"
  | "TemplateUnknownHelper"
  | "TemplateArguments"
  | "TemplateType"
  | "TemplateJson"
  | "TemplateBudget";

/** An error in a template, with its position and remedy. Line and column count from 1. */
export interface TemplateProblem extends TextPosition {
  readonly code: TemplateProblemCode;
  readonly message: string;
}

/** A template that cannot be rendered. The message starts with line and column. */
export class TemplateError extends Error {
  override readonly name = "TemplateError";
  readonly problem: TemplateProblem;

  constructor(problem: TemplateProblem) {
    super(`line ${problem.line}, column ${problem.column}: ${problem.message}`);
    this.problem = problem;
  }
}
