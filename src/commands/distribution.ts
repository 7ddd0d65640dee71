import { existsSync, readFileSync, realpathSync } from "node:fs";
import { delimiter, isAbsolute, join, relative, resolve } from "node:path";
import type { Invocation } from "./invocation.ts";

// Printed commands name the files of this copy of Signalman, which is a clone or an installed npm package.

const codeRoot = resolve(import.meta.dirname, "../..");
/** The package has its code in dist/, one level below its manifest. */
const isPackage = !existsSync(join(codeRoot, "package.json"));
const root = isPackage ? resolve(codeRoot, "..") : codeRoot;

/** The path of one of Signalman's files, such as "deploy/chart". It is relative if the file is below the working directory. */
export function resolveInstallPath(file: string): string {
  const path = relative(".", join(root, file));
  return path.startsWith("..") || isAbsolute(path) ? join(root, file) : path;
}

/** How a shell starts this program: "signalman" if PATH leads to it, or else its path. */
export function getProgramName(env: Invocation["env"]): string {
  const launcher = isPackage ? "bin/signalman.cjs" : "bin/signalman";
  // npm and npx extend PATH only for their own child, so the user's shell may not find the program.
  const folders = env["npm_lifecycle_event"] ? [] : (env["PATH"]?.split(delimiter) ?? []);
  const found = folders.map((it) => join(it, "signalman")).find((it) => existsSync(it));
  return found !== undefined && realpathSync(found) === join(root, launcher) ? "signalman" : resolveInstallPath(launcher);
}

/**
 * The OCI address of this version's chart, which has the release's image as its default. scripts/release.ts writes it into the
 * package. null in a clone, whose user has to build an image.
 */
export function readPublishedChart(): string | null {
  const { chart = null } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { chart?: string };
  return chart;
}
