import { execFile } from "node:child_process";
import { delimiter, join } from "node:path";

export const root = join(import.meta.dirname, "../../..");

export interface CommandResult {
  /** The exit code, or why the program did not start. */
  readonly status: number | string | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command as in a user's terminal, without the environment of the `npm` or `npx` that started the tests. */
export async function type(
  command: readonly [string, ...string[]],
  { folder, path = [], env = {} }: { folder: string; path?: readonly string[]; env?: Readonly<Record<string, string>> },
): Promise<CommandResult> {
  const [program, ...args] = command;
  const outside = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_ENV$|VITEST|GITHUB_|INIT_CWD$)/.test(name));
  const usual = (process.env["PATH"] ?? "").split(delimiter).filter((it) => !it.includes("node_modules"));
  const variables = { ...Object.fromEntries(outside), PATH: [...path, ...usual].join(delimiter), ...env };
  return await new Promise((resolve) => {
    execFile(program, args, { cwd: folder, env: variables, maxBuffer: 50_000_000 }, (error, stdout, stderr) => {
      resolve({ status: error === null ? 0 : (error.code ?? null), stdout, stderr });
    });
  });
}

/** Throws with the command's output if it fails. */
export async function typeWell(...call: Parameters<typeof type>): Promise<string> {
  const { status, stdout, stderr } = await type(...call);
  if (status !== 0) throw new Error(`${call[0].join(" ")} ended with ${status}:\n${stdout}\n${stderr}`);
  return stdout;
}
