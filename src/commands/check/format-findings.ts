import type { checkOutputs } from "../../settings/subcommand-settings.ts";
import type { Finding } from "./check-source.ts";

interface Report {
  readonly output: (typeof checkOutputs)[number];
  readonly notifications: number;
  readonly suggestions?: readonly Finding[];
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
  findings: readonly Finding[],
  { output, notifications, suggestions = [], rules = [] }: Report,
): string {
  switch (output) {
    case "text":
      return [...findings, ...suggestions].map(textLine).join("");
    case "json":
      return `${JSON.stringify(
        {
          notifications,
          findings: findings.map(jsonEntry),
          suggestions: suggestions.map(jsonEntry),
          ...(rules.length > 0 && { rules }),
        },
        null,
        2,
      )}\n`;
    case "github":
      return [
        ...findings.map((it) => workflowCommand("error", it)),
        ...suggestions.map((it) => workflowCommand("notice", it)),
      ].join("");
  }
}

function textLine({ file, line, column, message, code }: Finding): string {
  return `${visible(file)}:${line}:${column}: ${visible(message)} [${code}]\n`;
}

/** Exactly the documented fields, in this order. */
function jsonEntry({ file, line, column, code, message }: Finding): Finding {
  return { file, line, column, code, message };
}

/** https://docs.github.com/actions/reference/workflow-commands-for-github-actions#setting-an-error-message */
function workflowCommand(command: "error" | "notice", { file, line, column, code, message }: Finding): string {
  const properties = Object.entries({ file: visible(file), line, col: column, title: code });
  const shown = properties.map(([name, value]) => `${name}=${escapedProperty(String(value))}`);
  return `::${command} ${shown.join(",")}::${escapedData(visible(message))}\n`;
}

/** Escapes `%`, which begins an escape sequence for GitHub's runner. */
function escapedData(text: string): string {
  return text.replaceAll("%", "%25");
}

/** Also escapes `:` and `,`, which would end the property. */
function escapedProperty(text: string): string {
  return escapedData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}

/** Escapes control, format and newline characters as `\u{…}`, so a finding stays on one line and cannot colour the terminal. */
function visible(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/gu, (it) => `\\u{${it.codePointAt(0)?.toString(16)}}`);
}
