import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { generatedFiles } from "./generate/generated-files.ts";
import { findHelm } from "./generate/helm.ts";
import { plainManifestFiles } from "./generate/plain-manifests.ts";

/**
 * `npm run generate` writes the files generated from the schemas, and the manifests that Helm renders from the chart. With
 * `-- --check` it only lists stale files, and exits with 1 if there are any.
 */

const root = join(import.meta.dirname, "..");
const isCheck = process.argv.includes("--check");
let stale = 0;

await write(generatedFiles());
// The manifests come last, because the chart contains some of the generated files.
const helm = findHelm();
if (helm !== null) await write(plainManifestFiles(helm));
else if (!isCheck) console.log("deploy/*.yaml are left as they are: helm, which makes them from deploy/chart, is not here");
process.exitCode = isCheck && stale > 0 ? 1 : 0;

async function write(files: ReadonlyMap<string, string>): Promise<void> {
  for (const [path, text] of files) await writeOne(path, text);
}

async function writeOne(path: string, text: string): Promise<void> {
  const file = join(root, path);
  const before = await readFile(file, "utf8").catch(() => null);
  if (before === text) return;
  stale += 1;
  if (isCheck) {
    console.error(`${path} is stale: run npm run generate`);
    return;
  }
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
  console.log(`${path} written`);
}
