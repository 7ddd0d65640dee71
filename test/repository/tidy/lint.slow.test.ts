import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";

/** A file's folder and source, and the text to look for in the linter's output for it. */
type Sample = readonly [layer: string, source: string, words: string];

const importing = (path: string) => `import { x } from "${path}";\nexport const y = x;`;

const withComplexity = (paths: number) => `export const f = (g: () => boolean) => g()${" && g()".repeat(paths - 1)};`;

const rejected: readonly Sample[] = [
  // The core is pure.
  ["src/core/delivery", "export const f = async (p: PromiseLike<void>) => { await p; };", "return an effect"],
  ["src/core/delivery", "export const now = () => Date.now();", "take `now`"],
  ["src/core/delivery", "export const now = () => new Date();", "take `now`"],
  ["src/core/delivery", "export const r = () => Math.random();", "hash of the input"],
  ["src/core/delivery", "export const t = () => setTimeout(() => {}, 1);", "wakeAt"],
  ["src/core/delivery", 'export const t = () => fetch("http://x");', "http/client"],
  ["src/core/delivery", 'import fs from "node:fs";\nexport const x = fs;', "an edge"],
  ["src/core/delivery", 'export const t = () => console.log("x");', "decision with its reason"],
  ["src/core/delivery", "export const t = () => process.env;", "settings.ts"],
  // A layer may import only the layers before it.
  ["src/core/fleet", importing("../delivery/step.ts"), "core/fleet may not import core/delivery"],
  ["src/core/message", importing("../../engine/engine.ts"), "core/ imports nothing from engine/"],
  ["src/core/delivery/sending", 'import "../../reports/pass.ts";', "sending may not import core/reports"],
  ["src/hosts/gitea", 'import "../github/failure.ts";', "hosts/gitea may not import hosts/github"],
  ["src/destinations", 'import "../hosts/index.ts";', "destinations/ may not import hosts/"],
  ["src/destinations", 'import "@octokit/rest";', "use ports/git-host.ts"],
  ["src/engine", 'export const f = (it?: { type: string }) => it?.type !== "webhook";', "call `getDestinationTraits`"],
  ["src/core/notification/schema", 'import "../resolving/resolve.ts";', "schema may not import"],
  ["src/core/notification/resolving", 'import "../../state/core-state.ts";', "resolving may not import core/state"],
  ["src/core/notification/attic", 'import "../../state/core-state.ts";', "is in no layer of the core"],
  ["src/core/reconcile", 'import "../reports/apps/report-apps.ts";', "call `report`"],
  ["src/core/legacy", importing("../history/moves.ts"), "core/legacy may not import core/history"],
  ["src/core/state", 'import "../step.ts";', "core/state may not import core/step.ts"],
  ["src/core/attic", 'import "../step.ts";', "is in no layer of the core"],
  ["src/engine", importing("../commands/run.ts"), "nothing imports commands/"],
  ["src/engine", importing("../../simulator/world/git.ts"), "import simulator/"],
  ["simulator/world", 'import "../../src/commands/run/term.ts";', "simulator/ comes before commands/"],
  ["src/http", importing("../destinations/destination.ts"), "http/ may not import destinations/"],
  ["src/hosts", importing("../engine/engine.ts"), "hosts/ may not import engine/"],
  ["src/telemetry", importing("../kubernetes/client.ts"), "telemetry/ may not import kubernetes/"],
  ["src/http", importing("../main.ts"), "main.ts is in no layer"],
  ["src/cellar", importing("../clock/clock.ts"), "cellar/ has no place in the order"],
  // Each group of a stream's fields is changed only by that group's file.
  ["src/core/delivery/sending", "export const f = (it: Queue) => changeStream(it, { queue: [] });", "call a transition"],
  ["src/core/delivery/sending", "export const f = (it: Queue) => Object.assign(it, { queue: [] });", "call a transition"],
  ["src/core/delivery/stream", "const change: Change<Queue> = changeStream;", "call a transition"],
  // An output reads the evaluation's results, and does not compute its own.
  ["src/core/message", "export const f = (it: Bundle) => it.alone;", "derive a bundle's verdict"],
  ["src/core/message", "export const f = ({ alone }: Bundle) => alone;", "derive a bundle's verdict"],
  ["src/core/message", "export const f = (bundle: Bundle) => bundle.failed;", "derive a bundle's verdict"],
  ["src/commands", 'import { findPrimaryVersion } from "../core/app/version.ts";', "derive an app's version"],
  ["src/core/history", "export const stage = { isProduction: true };", "derive whether a stage is production"],
  ["src/core/reports", importing("../workloads/causes.ts"), "only the wiring"],
  // A function has at most 70 lines and 3 parameters, and a file at most 300 lines.
  ["src/engine", `export function f() {\n${"  g();\n".repeat(71)}}\nfunction g() {}\n`, "max-lines-per-function"],
  ["src/engine", "export const f = (a: 1, b: 2, c: 3, d: 4) => [a, b, c, d];", "max-params"],
  ["src/engine", "// x\n".repeat(301), "max-lines"],
  // A function has a complexity of at most 20.
  ["src/engine", withComplexity(21), "complexity"],
];

const allowed: readonly Sample[] = [
  ["src/engine", "export const now = () => Date.now();", "core is values"],
  ["src/destinations", importing("../http/client.ts"), "no-upward-import"],
  ["src/core/app", "export const f = (it: Bundle) => it.alone;", "derive"],
  ["src/engine", withComplexity(20), "complexity"],
  ["src/core/delivery/stream", "interface Queue { queue: [] }\nconst change: Change<Queue> = changeStream;", "call a transition"],
];

const samples = [...rejected, ...allowed];
const pathOf = (sample: Sample) => `${sample[0]}/sample-${samples.indexOf(sample)}.ts`;
const root = resolve(import.meta.dirname, "../../..");
let folder = "";
let printed: readonly string[] = [];

// All samples are linted in one run, as if they were in the repository, because the linter is slow to start.
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-lint-"));
  for (const entry of ["node_modules", "lint", ".oxlintrc.json"]) await symlink(join(root, entry), join(folder, entry));
  for (const sample of samples) {
    await mkdir(join(folder, sample[0]), { recursive: true });
    await writeFile(join(folder, pathOf(sample)), sample[1]);
  }
  const args = ["--format=unix", ...samples.map(pathOf)];
  printed = await new Promise((done) => {
    execFile(join(root, "node_modules/.bin/oxlint"), args, { cwd: folder }, (_, stdout) => done(stdout.split("\n")));
  });
});
afterAll(async () => rm(folder, { recursive: true, force: true }));

const saidOf = (sample: Sample) => printed.filter((line) => line.startsWith(`${pathOf(sample)}:`)).join("\n");

test.for(rejected)("lint rejects sample %# in %s", (sample) => {
  expect(saidOf(sample)).toContain(sample[2]);
});

test.for(allowed)("lint allows sample %# in %s", (sample) => {
  expect(saidOf(sample)).not.toContain(sample[2]);
});
