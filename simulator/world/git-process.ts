import { execFile } from "node:child_process";

/** Disables prompts and the user and system configuration, so that git behaves the same on every machine. */
const environment = {
  PATH: process.env["PATH"] ?? "",
  HOME: "/nonexistent",
  LC_ALL: "C",
  TZ: "UTC",
  GIT_CONFIG_NOSYSTEM: "1",
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_TERMINAL_PROMPT: "0",
};

/** Local plumbing on a small repository takes milliseconds; a minute means that the machine is stuck. */
const gitTimeoutMs = 60_000;
const outputBytesMax = 64 * 1024 * 1024;

let run: typeof runGit = startGit;

/** Lets another process start git for this one. The tests do so, and `test/support/git-launcher.ts` explains why. */
export function runGitThrough(launcher: typeof runGit): void {
  run = launcher;
}

/**
 * Runs one `git` command in a bare repository and returns its standard output. Throws with the command and git's error message
 * unless the exit code is 0 or in `exitCodes`.
 */
export async function runGit(
  directory: string,
  commandArguments: readonly string[],
  options: { readonly input?: string; readonly exitCodes?: readonly number[] } = {},
): Promise<string> {
  return run(directory, commandArguments, options);
}

function startGit(...[directory, commandArguments, options = {}]: Parameters<typeof runGit>): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      "git",
      ["--git-dir", directory, ...commandArguments],
      { env: environment, timeout: gitTimeoutMs, maxBuffer: outputBytesMax, encoding: "utf8" },
      (error, stdout, stderr) => {
        const exitCode = error === null ? 0 : error.code;
        if (typeof exitCode === "number" && (exitCode === 0 || options.exitCodes?.includes(exitCode))) return resolve(stdout);
        const remedy = exitCode === "ENOENT" ? " Remedy: install git." : "";
        reject(new Error(`git ${commandArguments.join(" ")} failed: ${stderr.trim() || error?.message}.${remedy}`));
      },
    );
    child.stdin?.on("error", () => {}); // git exited before reading all input; the exit code gives the reason
    child.stdin?.end(options.input ?? "");
  });
}
