import { toOneLineName } from "./one-line.ts";

declare const isQuoted: unique symbol;

/** One line for a POSIX shell that is safe to paste. Only this file makes one. */
export type ShellCommand = string & { readonly [isQuoted]: true };

/** A value that the user supplies in a shell variable. The shell rejects the command while the variable is unset. */
export interface ShellVariable {
  readonly variable: string;
  readonly prefix?: string;
  readonly suffix?: string;
}

/** Options by name. `true` is an option without a value, and `undefined` omits the option. */
export type ShellOptions = { readonly [name: `-${string}`]: string | ShellVariable | true | undefined };

export type ShellArgument = string | ShellVariable | ShellOptions;

/** Replaces a value that could be read as an option, or that a terminal would not show as it is. No valid name is like that. */
const invalidValue = '"${INVALID_VALUE:?}"';

/**
 * Builds a command to print. A string is always one argument and never an option, so it may be untrusted:
 * `["kubectl", "logs", "a b", { "--tail": "20" }]` gives `kubectl logs 'a b' --tail 20`.
 */
export function buildShellCommand(args: readonly ShellArgument[]): ShellCommand {
  return args.flatMap(formatArgument).join(" ") as ShellCommand;
}

export function pipeCommands(first: ShellCommand, second: ShellCommand): ShellCommand {
  return `${first} | ${second}` as ShellCommand;
}

function formatArgument(argument: ShellArgument): readonly string[] {
  if (typeof argument === "string") return [quote(argument)];
  if (!("variable" in argument)) return formatOptions(argument);
  const { variable, prefix, suffix } = argument;
  const value = /^[A-Z_][A-Z\d_]*$/.test(variable) ? `"\${${variable}:?}"` : invalidValue;
  return [(prefix ? quote(prefix) : "") + value + (suffix ? quote(suffix) : "")];
}

function formatOptions(options: ShellOptions): readonly string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    if (value === undefined) return [];
    return value === true ? [name] : [name, ...formatArgument(value)];
  });
}

function quote(text: string): string {
  if (/^-./.test(text) || toOneLineName(text, text.length) !== text) return invalidValue;
  // zsh expands a leading "=", and fish reads a backslash between single quotes.
  return /^(?!=)[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll(/['\\]/g, String.raw`'\$&'`)}'`;
}
