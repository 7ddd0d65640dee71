import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

const programs = new Map<string, string>();

/**
 * Compiles a clone, once, and returns a script that starts the result with the variables of the clone's Dockerfile and with Node's
 * flags. `bin/signalman` runs the sources instead, which takes more memory than the image does.
 */
export function compiledProgram(clone = resolve(import.meta.dirname, "..")): string {
  const program = programs.get(clone) ?? compile(clone);
  programs.set(clone, program);
  return program;
}

function compile(clone: string): string {
  execFileSync(join(clone, "node_modules/.bin/node"), ["scripts/build.ts"], { cwd: clone });
  const variables = readFileSync(join(clone, "Dockerfile"), "utf8").match(/(?<=^ENV ).*/gm) ?? [];
  const script = [
    "#!/bin/sh",
    "dist=${0%/*}",
    "unset NODE_COMPILE_CACHE",
    ...variables.map((it) => `export ${it}`),
    'exec "$dist/../node_modules/.bin/node" $(cat "$dist/bin/node-flags") "$dist/src/main.js" "$@"',
  ];
  const program = join(clone, "dist/bench.sh");
  writeFileSync(program, `${script.join("\n")}\n`, { mode: 0o755 });
  return program;
}
