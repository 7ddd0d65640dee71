import { globSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");

/** These folders contain installed, built or recorded files, so nobody writes or reads a page there. */
const notWritten = ["**/node_modules", "**/__snapshots__", "{dist,release,coverage}", "test/e2e/servers/control-plane/bin"];

/** The repository's files that match a pattern, in any folder, as sorted paths from the root. */
export function writtenFiles(pattern: string): readonly string[] {
  return globSync([`**/${pattern}`, `.{ci,github}/**/${pattern}`], { cwd: root, exclude: notWritten }).toSorted();
}
