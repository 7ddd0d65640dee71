import type { SettingProblem } from "../settings/setting-problem.ts";
import { formatSubcommandHelp } from "../settings/settings-help.ts";
import { readSettings, type Settings } from "../settings/settings.ts";
import type { Subcommand } from "../settings/subcommands.ts";
import { Connections } from "./connections.ts";
import type { Command, Invocation } from "./invocation.ts";

/** An invocation whose settings are valid. */
export interface CommandContext extends Required<Invocation> {
  readonly settings: Settings;
  readonly operands: readonly string[];
  /** They are closed when the command ends. */
  readonly connections: Connections;
  /** Writes a line to standard error, after the name of the subcommand. */
  readonly printNote: (text: string) => void;
  /** Prints why the command does not start, and returns the exit code 2. `usageError` does the same for wrong arguments. */
  readonly rejectSettings: (...problems: readonly SettingProblem[]) => number;
  readonly usageError: (message: string) => number;
}

/**
 * Defines a subcommand, which prints its help or rejects invalid settings before `run` is called. With `describeError`, an error
 * thrown by `run` is printed with that function and gives the exit code 1.
 */
export function defineCommand(
  subcommand: Subcommand,
  run: (call: CommandContext) => Promise<number>,
  describeError?: (error: unknown) => string,
): Command {
  return async ({ signal = new AbortController().signal, ...invocation }) => {
    const printNote = (text: string) => void invocation.stderr.write(`signalman ${subcommand}: ${text}\n`);
    const rejectSettings: CommandContext["rejectSettings"] = (...problems) => {
      for (const { code, message } of problems) printNote(`${message} [${code}]`);
      return 2;
    };
    const usageError = (message: string) => rejectSettings({ code: "WrongArguments", message });
    const read = readSettings(subcommand, invocation);
    if (read.kind === "refused") return rejectSettings(...read.problems);
    if (read.kind === "help") {
      invocation.stdout.write(formatSubcommandHelp(subcommand));
      return 0;
    }
    const connections = new Connections(read.settings);
    try {
      return await run({ ...invocation, ...read, signal, connections, printNote, rejectSettings, usageError });
    } catch (error) {
      if (describeError === undefined) throw error;
      printNote(describeError(error));
      return 1;
    } finally {
      await connections.close();
    }
  };
}
