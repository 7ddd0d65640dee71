/**
 * Compiles Signalman into `dist/`, for the image and the npm package: `node scripts/build.ts`. The result is plain JavaScript
 * without dependencies; docs/internals/decisions/0008-native-tools.md says why.
 */
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { build, type Plugin } from "rolldown";
import { loadPageAssets } from "../simulator/page/page-assets.ts";
import { generatedApi, notLoaded } from "../src/kubernetes/load-kube-config.ts";
import { licencesOf } from "./build/licences.ts";

const root = dirname(import.meta.dirname);
const dist = join(root, "dist");

const onlyInTests = 'throw new Error("The simulated GitHub holds requests against GitHub\'s schemas in a clone alone.");';
/** Modules that are replaced in `dist/`, by path suffix. */
const replaced: Readonly<Record<string, () => Promise<string> | string>> = {
  [generatedApi]: () => notLoaded,
  // The page's assets are embedded, because building them needs the sources.
  "/simulator/page/page-assets.ts": async () => {
    const assets = JSON.stringify([...(await loadPageAssets())]);
    return `const assets = new Map(${assets}); export const loadPageAssets = async () => assets;`;
  },
  // 8 MB of schemas.
  "/simulator/faces/github-api-schema.ts": () => `${onlyInTests} export const loadGitHubSchema = null;`,
  "/simulator/faces/github-graphql-schema.ts": () => `${onlyInTests} export const loadGitHubGraphqlSchema = null;`,
};

const modules: Plugin = {
  name: "modules",
  load: {
    filter: { id: /\.[jt]s$/ },
    async handler(path) {
      const end = Object.keys(replaced).find((it) => path.endsWith(it));
      if (end !== undefined) return (await replaced[end]?.()) ?? null;
      return path.includes("/node_modules/") ? null : { code: atItsPlace(path, await readFile(path, "utf8")), moduleType: "ts" };
    },
  },
};

/** All compiled files are in `dist/src/`. This rewrites `import.meta`, so paths resolve as if `dist/` had the source layout. */
function atItsPlace(path: string, text: string): string {
  const place = `../${relative(root, path).replace(/\.ts$/, ".js")}`;
  return text
    .replaceAll("import.meta.url", `new URL("${place}", import.meta.url).href`)
    .replaceAll("import.meta.dirname", `(import.meta.dirname + "/${dirname(place)}")`)
    .replaceAll("import.meta.filename", `(import.meta.dirname + "/${place}")`);
}

await rm(dist, { recursive: true, force: true });
const { output } = await build({
  cwd: root,
  input: "src/main.ts",
  platform: "node",
  plugins: [modules],
  // The only calls of `eval` are in a dependency's Redis code, which never runs.
  checks: { eval: false },
  output: { dir: "dist/src", format: "esm", comments: false },
});
const files = output.flatMap((it) => (it.type === "chunk" ? it.moduleIds : []));
await mkdir(dist, { recursive: true });
await copyFile(join(root, "app.yml"), join(dist, "app.yml"));
await writeFile(join(dist, "THIRD-PARTY-LICENSES.txt"), await licencesOf(files));
