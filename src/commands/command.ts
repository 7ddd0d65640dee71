import type { SettingProblem } from "../settings/setting-problem.ts";
import { helpOf } from "../settings/settings-help.ts";
import { readSettings, type Settings } from "../settings/settings.ts";
import type { Subcommand } from "../settings/subcommands.ts";
import { Connections } from "./connections.ts";
import type { Command, Invocation } from "./invocation.ts";

/** An invocation whose settings are valid. */
export interface Call extends Required<Invocation> {
  readonly settings: Settings;
  readonly operands: readonly string[];
  /** They are closed when the command ends. */
  readonly connections: Connections;
  /** Writes a line to standard error, after the name of the subcommand. */
  readonly say: (text: string) => void;
  /** Says why the command does not start, and returns the exit code 2. `misuse` does that for wrong arguments. */
  readonly refuse: (...problems: readonly SettingProblem[]) => number;
  readonly misuse: (message: string) => number;
}

/**
 * Makes a subcommand, which prints its help or refuses its settings before `perform` is called. With `problemOf`, an
 * error of `perform` is said in those words, and gives the exit code 1.
 */
export function command(
  subcommand: Subcommand,
  perform: (call: Call) => Promise<number>,
  problemOf?: (error: unknown) => string,
): Command {
  return async ({ signal = new AbortController().signal, ...invocation }) => {
    const say = (text: string) => void invocation.stderr.write(`signalman ${subcommand}: ${text}\n`);
    const refuse: Call["refuse"] = (...problems) => {
      for (const { code, message } of problems) say(`${message} [${code}]`);
      return 2;
    };
    const misuse = (message: string) => refuse({ code: "WrongArguments", message });
    const read = readSettings(subcommand, invocation);
    if (read.kind === "refused") return refuse(...read.problems);
    if (read.kind === "help") {
      invocation.stdout.write(helpOf(subcommand));
      return 0;
    }
    const connections = new Connections(read.settings);
    try {
      return await perform({ ...invocation, ...read, signal, connections, say, refuse, misuse });
    } catch (error) {
      if (problemOf === undefined) throw error;
      say(problemOf(error));
      return 1;
    } finally {
      await connections.close();
    }
  };
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
