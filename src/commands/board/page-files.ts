import { readFile } from "node:fs/promises";
import { join } from "node:path";

export interface PageFiles {
  /** The contents by file name. Nothing else is served. */
  readonly texts: Readonly<Record<string, string>>;
  /** The files that the script is made of. The release names their packages in its bill of materials. */
  readonly sources: readonly string[];
}

const folder = join(import.meta.dirname, "browser");

/**
 * The board's page, with its script and libraries bundled into one file. A clone bundles it at each start, in a fraction of a
 * second. In `dist/`, scripts/build.ts replaces this module by its result.
 */
export async function loadPageFiles(): Promise<PageFiles> {
  const { build } = await import("rolldown");
  const { output } = await build({
    cwd: folder,
    input: "main.tsx",
    platform: "browser",
    transform: { target: "es2022" },
    write: false,
    output: { format: "esm", minify: true, comments: false },
  });
  const [missing] = output[0].imports;
  if (missing !== undefined) throw new Error(`the page requires the package ${missing}, which is not installed. Run npm ci.`);
  const read = async (...names: string[]) =>
    (await Promise.all(names.map((it) => readFile(join(folder, it), "utf8")))).join("\n");
  const texts = {
    "index.html": await read("index.html"),
    "icon.svg": await read("icon.svg"),
    "board.css": await read("frame.css", "tables.css", "views.css", "lead.css", "app-lines.css", "timeline.css"),
    "board.js": output[0].code,
  };
  return { texts, sources: output[0].moduleIds };
}
