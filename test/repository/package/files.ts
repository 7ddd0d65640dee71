import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { version } from "../../../src/telemetry/version.ts";
import { root, typeWell } from "./terminal.ts";

const scratch = mkdtempSync(join(tmpdir(), "signalman-package-"));
afterAll(() => rmSync(scratch, { recursive: true }));

export function emptyFolder(): string {
  return mkdtempSync(join(scratch, "folder-"));
}

/** The path of a file of the release, such as "signalman-VERSION.tgz". */
export function released(name: string): string {
  const path = join(root, "release", name.replace("VERSION", version));
  if (!existsSync(path)) throw new Error(`${path} is missing. Run "npm run release" before these tests.`);
  return path;
}

/** Installs another Node version, and returns the folder with its executable. */
export async function installNode(nodeVersion: string): Promise<string> {
  const [folder, name] = [emptyFolder(), `node-${process.platform}-${process.arch}`];
  await typeWell(
    ["npm", "install", "--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts", `${name}@${nodeVersion}`],
    { folder },
  );
  return join(folder, "node_modules", name, "bin");
}
