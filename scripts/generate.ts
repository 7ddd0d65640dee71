import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { generatedFiles } from "./generate/generated-files.ts";
import { findHelm } from "./generate/helm.ts";
import { plainManifestFiles } from "./generate/plain-manifests.ts";

/** `npm run generate` writes the files generated from the schemas, and the manifests that Helm renders from the chart. */

const root = join(import.meta.dirname, "..");

await write(generatedFiles());
// The manifests come last, because the chart contains some of the generated files.
const helm = findHelm();
if (helm !== null) await write(plainManifestFiles(helm));
else console.log("deploy/*.yaml are left as they are: helm, which makes them from deploy/chart, is not here");

async function write(files: ReadonlyMap<string, string>): Promise<void> {
  for (const [path, text] of files) await writeOne(path, text);
}

async function writeOne(path: string, text: string): Promise<void> {
  const file = join(root, path);
  const before = await readFile(file, "utf8").catch(() => null);
  if (before === text) return;
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
  console.log(`${path} written`);
}
