import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export interface Pasted {
  /** The program and the arguments of each call. */
  readonly calls: readonly (readonly string[])[];
  /** What the calls have read with `--filename -`. */
  readonly input: string;
  readonly stderr: string;
}

const stub = (name: string) => String.raw`#!/bin/sh
printf '%s\036' "$(printf '%s\037' ${name} "$@")" >> calls
case "$*" in *"--filename -") /bin/cat >> input ;; esac
`;

/**
 * Runs a printed command in an empty folder. PATH has only stubs that record their arguments. `marker` stands for the program that
 * hostile text tries to run.
 */
export function paste(command: string, { env = {}, shell = "/bin/sh" }: { env?: object; shell?: string } = {}): Pasted {
  const folder = mkdtempSync(join(tmpdir(), "signalman-paste-"));
  try {
    mkdirSync(join(folder, "bin"));
    for (const name of ["kubectl", "helm", "signalman", "env", "marker"])
      writeFileSync(join(folder, "bin", name), stub(name), { mode: 0o755 });
    for (const name of ["calls", "input"]) writeFileSync(join(folder, name), "");
    const options = { cwd: folder, env: { PATH: join(folder, "bin"), ...env }, encoding: "utf8", input: "" } as const;
    const { stderr } = spawnSync(shell, ["-c", command], options);
    const calls = readFileSync(join(folder, "calls"), "utf8").split("\u001F\u001E").slice(0, -1);
    return { calls: calls.map((it) => it.split("\u001F")), input: readFileSync(join(folder, "input"), "utf8"), stderr };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
