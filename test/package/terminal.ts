import { spawnSync } from "node:child_process";
import { delimiter, join } from "node:path";

export const root = join(import.meta.dirname, "../..");

export interface CommandResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command as in a user's terminal, without the environment of the `npm` or `npx` that started the tests. */
export function type(
  command: readonly [string, ...string[]],
  { folder, path = [], env = {} }: { folder: string; path?: readonly string[]; env?: Readonly<Record<string, string>> },
): CommandResult {
  const [program, ...args] = command;
  const outside = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_ENV$|VITEST|INIT_CWD$)/.test(name));
  const usual = (process.env["PATH"] ?? "").split(delimiter).filter((it) => !it.includes("node_modules"));
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: folder,
    env: { ...Object.fromEntries(outside), PATH: [...path, ...usual].join(delimiter), ...env },
    encoding: "utf8",
    maxBuffer: 50_000_000,
  });
  return { status, stdout, stderr };
}

/** Throws with the command's output if it fails. */
export function typeWell(...call: Parameters<typeof type>): string {
  const { status, stdout, stderr } = type(...call);
  if (status !== 0) throw new Error(`${call[0].join(" ")} ended with ${status}:\n${stdout}\n${stderr}`);
  return stdout;
}
