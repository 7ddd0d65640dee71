import { globSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");

/** These folders hold what is installed, built or recorded, so nobody writes or reads a page there. */
const notWritten = ["**/node_modules", "**/__snapshots__", "{dist,release,coverage}", "test/e2e/servers/control-plane/bin"];

/** The files of the repository that match a pattern, wherever they lie, as sorted paths from the root. */
export function writtenFiles(pattern: string): readonly string[] {
  return globSync([`**/${pattern}`, `.{ci,github}/**/${pattern}`], { cwd: root, exclude: notWritten }).toSorted();
}
