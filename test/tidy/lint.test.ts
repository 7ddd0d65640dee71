import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const root = resolve(import.meta.dirname, "../..");
let folder = "";

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-lint-"));
  for (const entry of ["node_modules", "lint", ".oxlintrc.json"]) await symlink(join(root, entry), join(folder, entry));
});
afterAll(async () => rm(folder, { recursive: true, force: true }));

/** Lints one file as if it stood in the repository; returns what is printed. */
async function lint(path: string, source: string): Promise<string> {
  const file = join(folder, path);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, source);
  return await new Promise((done) => {
    execFile(join(root, "node_modules/.bin/oxlint"), ["--format=unix", path], { cwd: folder }, (_, stdout) => done(stdout));
  });
}

describe("lint keeps the core pure, and gives the remedy", () => {
  test.each([
    ["await", "export const f = async (p: PromiseLike<void>) => { await p; };", "return an effect"],
    ["a clock", "export const now = () => Date.now();", "take `now`"],
    ["a new Date()", "export const now = () => new Date();", "take `now`"],
    ["randomness", "export const r = () => Math.random();", "hash of the input"],
    ["a timer", "export const t = () => setTimeout(() => {}, 1);", "wakeAt"],
    ["the network", 'export const t = () => fetch("http://x");', "http/client"],
    ["a file", 'import fs from "node:fs";\nexport const x = fs;', "an edge"],
    ["a log", 'export const t = () => console.log("x");', "decision with its reason"],
    ["the environment", "export const t = () => process.env;", "settings.ts"],
  ])("no %s under src/core", async (_, source, remedy) => {
    expect(await lint("src/core/delivery/sample.ts", source)).toContain(remedy);
  });

  test("the same is allowed at an edge", async () => {
    expect(await lint("src/engine/sample.ts", "export const now = () => Date.now();")).not.toContain("core is values");
  });

  test.each([
    [
      "src/core/fleet/sample.ts",
      'import { step } from "../delivery/step.ts";\nexport const x = step;',
      "core/fleet may not know core/delivery",
    ],
    [
      "src/core/message/sample.ts",
      'import { x } from "../../engine/engine.ts";\nexport const y = x;',
      "core/ imports nothing from engine/",
    ],
    ["src/core/delivery/deciding/sample.ts", 'import "../sending/learn.ts";', "deciding may not know core/delivery/sending"],
    ["src/hosts/gitea/sample.ts", 'import "../github/failure.ts";', "hosts/gitea may not know hosts/github"],
    ["src/destinations/sample.ts", 'import "../hosts/index.ts";', "destinations/ may not know hosts/"],
    ["src/destinations/sample.ts", 'import "@octokit/rest";', "use ports/git-host.ts"],
    ["src/engine/sample.ts", 'export const f = (it?: { type: string }) => it?.type !== "webhook";', "ask `traitsOf`"],
    ["src/core/notification/schema/sample.ts", 'import "../resolving/resolve.ts";', "schema may not know"],
    ["src/core/news/sample.ts", 'import "../step.ts";', "core/news may not know core/step.ts"],
    ["src/core/attic/sample.ts", 'import "../step.ts";', "is in no room of the core"],
    ["src/engine/sample.ts", 'import { x } from "../commands/run.ts";\nexport const y = x;', "nothing imports commands/"],
    ["src/engine/sample.ts", 'import { x } from "../../simulator/world/git.ts";\nexport const y = x;', "import simulator/"],
    ["simulator/world/sample.ts", 'import "../../src/commands/run/term.ts";', "simulator/ comes before commands/"],
  ])("rooms: %s", async (path, source, reason) => {
    expect(await lint(path, source)).toContain(reason);
  });

  test.each([
    ["http", "destinations/destination.ts", "http/ may not know destinations/"],
    ["hosts", "engine/engine.ts", "hosts/ may not know engine/"],
    ["telemetry", "kubernetes/client.ts", "telemetry/ may not know kubernetes/"],
    ["http", "main.ts", "main.ts is in no room"],
    ["cellar", "clock/clock.ts", "cellar/ has no place in the order"],
  ])("no edge imports back up: %s from %s", async (room, target, reason) => {
    const source = `import { x } from "../${target}";\nexport const y = x;`;
    expect(await lint(`src/${room}/sample.ts`, source)).toContain(reason);
  });

  test("an edge may import from those before it", async () => {
    const source = 'import { x } from "../http/client.ts";\nexport const y = x;';
    expect(await lint("src/destinations/sample.ts", source)).not.toContain("may not import");
  });

  test.each([
    ["sending", "export const f = (it: Queue) => changeStream(it, { queue: [] });", true],
    ["sending", "export const f = (it: Queue) => Object.assign(it, { queue: [] });", true],
    ["stream", "const change: Change<Queue> = changeStream;", true],
    ["stream", "interface Queue { queue: [] }\nconst change: Change<Queue> = changeStream;", false],
  ])("only its group's file changes a stream: in %s, %j", async (room, source, isRefused) => {
    expect((await lint(`src/core/delivery/${room}/sample.ts`, source)).includes("call a transition")).toBe(isRefused);
  });

  test("functions have at most 70 lines and 3 parameters, files at most 300", async () => {
    const long = `export function f() {\n${"  g();\n".repeat(71)}}\nfunction g() {}\n`;
    expect(await lint("src/engine/sample.ts", long)).toContain("max-lines-per-function");
    expect(await lint("src/engine/sample.ts", "export const f = (a: 1, b: 2, c: 3, d: 4) => [a, b, c, d];")).toContain(
      "max-params",
    );
    expect(await lint("src/engine/sample.ts", "// x\n".repeat(301))).toContain("max-lines");
  });
});
