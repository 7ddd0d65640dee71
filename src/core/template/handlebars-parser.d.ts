/// <reference types="handlebars" />

/**
 * Handlebars' parser without its compiler. This module loads only the grammar and the white space rules, so it works in a process
 * that forbids code generation from strings. The package has types for the tree (`hbs.AST`) but not for this path.
 */
declare module "handlebars/dist/cjs/handlebars/compiler/base.js" {
  /** The tree before white space control. An error starts with "Parse error on line N" or ends with " - LINE:COLUMN". */
  export function parseWithoutProcessing(source: string): hbs.AST.Program;
  /** Given a tree, applies white space control to it (in place). */
  export function parse(source: hbs.AST.Program): hbs.AST.Program;
  export const parser: { lexer?: { yylloc?: { first_line: number; first_column: number } } };
}
