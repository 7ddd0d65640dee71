import type { checkOutputs } from "../../settings/subcommand-settings.ts";
import type { CheckFinding } from "./check-source.ts";

interface FormatOptions {
  readonly output: (typeof checkOutputs)[number];
  readonly notifications: number;
  readonly suggestions?: readonly CheckFinding[];
  /** The origins of fields. Only `json` has them, and only if there are some. */
  readonly rules?: readonly object[];
}

/**
 * Formats all findings, with the errors before the `suggestions`:
 *
 * - `text`: `file:line:column: message [code]`, one line each.
 * - `json`: one object, `{"notifications": n, "findings": [{file, line, column, code, message}], "suggestions": […]}`.
 * - `github`: one workflow command each, `::error …` or `::notice …`, which GitHub Actions shows beside the line of the file.
 *
 * File contents, file names and parser errors cannot inject a new line or a workflow command.
 */
export function formatFindings(
  findings: readonly CheckFinding[],
  { output, notifications, suggestions = [], rules = [] }: FormatOptions,
): string {
  switch (output) {
    case "text":
      return [...findings, ...suggestions].map(formatTextLine).join("");
    case "json":
      return `${JSON.stringify(
        {
          notifications,
          findings: findings.map(toJsonEntry),
          suggestions: suggestions.map(toJsonEntry),
          ...(rules.length > 0 && { rules }),
        },
        null,
        2,
      )}\n`;
    case "github":
      return [
        ...findings.map((it) => formatWorkflowCommand("error", it)),
        ...suggestions.map((it) => formatWorkflowCommand("notice", it)),
      ].join("");
  }
}

function formatTextLine({ file, line, column, message, code }: CheckFinding): string {
  return `${escapeInvisible(file)}:${line}:${column}: ${escapeInvisible(message)} [${code}]\n`;
}

/** Exactly the documented fields, in this order. */
function toJsonEntry({ file, line, column, code, message }: CheckFinding): CheckFinding {
  return { file, line, column, code, message };
}

/** https://docs.github.com/actions/reference/workflow-commands-for-github-actions#setting-an-error-message */
function formatWorkflowCommand(command: "error" | "notice", { file, line, column, code, message }: CheckFinding): string {
  const properties = Object.entries({ file: escapeInvisible(file), line, col: column, title: code });
  const shown = properties.map(([name, value]) => `${name}=${escapeProperty(String(value))}`);
  return `::${command} ${shown.join(",")}::${escapeData(escapeInvisible(message))}\n`;
}

/** Escapes `%`, which begins an escape sequence for GitHub's runner. */
function escapeData(text: string): string {
  return text.replaceAll("%", "%25");
}

/** Also escapes `:` and `,`, which would end the property. */
function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

/** Escapes control, format and newline characters as `\u{…}`, so a finding stays on one line and cannot colour the terminal. */
function escapeInvisible(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/gu, (it) => `\\u{${it.codePointAt(0)?.toString(16)}}`);
}
