/**
 * Compiles Signalman into `dist/`, for the image, the npm package and the actions: `node scripts/build.ts`. The result is plain
 * JavaScript without dependencies; scripts/build/why-native-tools.md explains why.
 */
import { globSync } from "node:fs";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { build, type Plugin } from "rolldown";
import manifest from "../package.json" with { type: "json" };
import { loadPageAssets } from "../simulator/page/page-assets.ts";
import { loadPageFiles } from "../src/commands/board/page-files.ts";
import { generatedApiPath, generatedApiStub } from "../src/kubernetes/load-kube-config.ts";
import { billOf, bundledPackages, licencesOf } from "./build/bundled-packages.ts";

const root = dirname(import.meta.dirname);
const dist = join(root, "dist");

const board = await loadPageFiles();
const onlyInTests = 'throw new Error("The simulated GitHub holds requests against GitHub\'s schemas in a clone alone.");';
/** Modules that are replaced in `dist/`, by path suffix. */
const replaced: Readonly<Record<string, () => Promise<string> | string>> = {
  [generatedApiPath]: () => generatedApiStub,
  // With that module replaced, the loader needs no module hooks, which Node 20 does not support.
  "/src/kubernetes/load-kube-config.ts": () =>
    'export const importKubeConfigClass = async () => (await import("@kubernetes/client-node/dist/config.js")).KubeConfig;',
  // The page's assets are embedded, because building them needs the sources.
  "/simulator/page/page-assets.ts": async () => {
    const assets = JSON.stringify([...(await loadPageAssets())]);
    return `const assets = new Map(${assets}); export const loadPageAssets = async () => assets;`;
  },
  "/src/commands/board/page-files.ts": () =>
    `export const loadPageFiles = async () => (${JSON.stringify({ texts: board.texts, sources: [] })});`,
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

/**
 * V8 keeps the text of each loaded file, and takes two bytes for every character of a file that has a single "→". So such characters
 * are written as escapes. Names and lines stay, so that a stack trace can be read.
 */
const asciiOnly = { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } };

await rm(dist, { recursive: true, force: true });
const { output } = await build({
  cwd: root,
  input: { main: "scripts/build/entry.ts" },
  transform: { target: manifest.engines.node.replace(">=", "node") },
  platform: "node",
  plugins: [modules],
  // The only calls of `eval` are in a dependency's Redis code, which never runs.
  checks: { eval: false },
  output: { dir: "dist/src", format: "esm", comments: false, minify: asciiOnly },
});
const packages = await bundledPackages([...output.flatMap((it) => (it.type === "chunk" ? it.moduleIds : [])), ...board.sources]);
const recipes = globSync("docs/recipes/*", { cwd: root });
for (const file of ["app.yml", "bin/node-flags", ...recipes]) await cp(join(root, file), join(dist, file));
await writeFile(join(dist, "THIRD-PARTY-LICENSES.txt"), licencesOf(packages));
await writeFile(join(dist, "signalman.cdx.json"), billOf(manifest, packages));
