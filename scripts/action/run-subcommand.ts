import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const root = join(import.meta.dirname, "../..");

/** An input of the action, as the runner passes it; "" if it is not given. */
export function input(name: string): string {
  return (process.env[`INPUT_${name.toUpperCase()}`] ?? "").trim();
}

/**
 * Runs Signalman in this process, on the runner's own Node, and exits with its code. A release's tag has the built program. Any
 * other commit has only the source, which needs its libraries.
 */
export async function runSubcommand(args: readonly string[]): Promise<void> {
  const built = join(root, "dist/src/main.js");
  const isBuilt = existsSync(built);
  // npm writes this file last, so a job's second action can use it to detect that the libraries are fully installed.
  if (!isBuilt && !existsSync(join(root, "node_modules/.package-lock.json"))) installLibraries();
  process.argv.splice(2, Infinity, ...args);
  await import(pathToFileURL(isBuilt ? built : join(root, "src/main.ts")).href);
}

/** npm runs no package scripts, and gets neither the workflow's token nor the runner's. */
function installLibraries(): void {
  const variables = Object.entries(process.env).filter(([name]) => !/^(INPUT_|ACTIONS_|(GITHUB|GH)_TOKEN$)/.test(name));
  console.log("::group::Install Signalman's dependencies (not needed with a release tag)");
  // The Node on the PATH runs only npm, so it may be too old for the libraries.
  const command =
    "npm ci --omit=dev --ignore-scripts --engine-strict=false --prefer-offline --no-audit --no-fund --loglevel=error";
  const { status } = spawnSync(command, { shell: true, cwd: root, env: Object.fromEntries(variables), stdio: "inherit" });
  console.log("::endgroup::");
  if (status === 0) return;
  console.log(
    `::error title=Signalman::npm ci exited with code ${status}. Use a release tag (vVERSION) in "uses", or install npm on this runner (actions/setup-node) and allow access to the registry.`,
  );
  process.exit(2);
}
