import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { symlink, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import manifest from "../package.json" with { type: "json" };
import { subcommands } from "./settings/subcommands.ts";
import { patienceMs } from "../test/patience.ts";

const root = join(import.meta.dirname, "..");
const program = join(root, "bin/signalman");
const env = { PATH: process.env["PATH"] ?? "" };

function signalman(args: readonly string[], options: { input?: string; program?: string } = {}) {
  const { status, stdout, stderr } = spawnSync(options.program ?? program, args, {
    encoding: "utf8",
    env,
    input: options.input ?? "",
    timeout: patienceMs,
  });
  return { status, stdout, stderr };
}

test("every subcommand has its command", () => {
  for (const subcommand of subcommands) expect(existsSync(join(root, `src/commands/${subcommand}.ts`)), subcommand).toBe(true);
});

test("--help succeeds; a missing or unknown subcommand is an error", () => {
  expect(signalman(["--help"])).toMatchObject({ status: 0, stderr: "" });
  expect(signalman([])).toMatchObject({ status: 2, stdout: "" });
  const stderr = 'signalman: unknown subcommand "chekc". Did you mean check? See "signalman --help".\n';
  for (const args of [["chekc"], ["help", "chekc"]]) expect(signalman(args)).toEqual({ status: 2, stdout: "", stderr });
});

test("help SUBCOMMAND prints the help of that subcommand", () => {
  expect(signalman(["help", "render"])).toEqual(signalman(["render", "--help"]));
  expect(signalman(["help", "--help"])).toEqual(signalman(["--help"]));
});

test("--version prints the version of package.json", () => {
  expect(signalman(["--version"])).toEqual({ status: 0, stdout: `signalman ${manifest.version}\n`, stderr: "" });
});

test("a clone runs with the image's settings for threads and memory, so the bench measures those", () => {
  const ofImage = readFileSync(join(root, "Dockerfile"), "utf8").match(/(?<=^ENV .*)\b(?!NODE_ENV)[A-Z_]+=\S+/gm) ?? [];
  const NODE_OPTIONS = "--import=data:text/javascript,console.log(JSON.stringify(process.env));process.exit()";
  const { stdout } = spawnSync(program, [], { encoding: "utf8", env: { ...env, NODE_OPTIONS } });
  expect(ofImage).toContain("MALLOC_ARENA_MAX=1");
  expect(Object.entries(JSON.parse(stdout) as object).map((it) => it.join("="))).toEqual(expect.arrayContaining(ofImage));
});

test("check is a process with an exit code, through a link too", async () => {
  const folder = await mkdtemp(join(tmpdir(), "signalman-main-"));
  try {
    const link = join(folder, "signalman");
    await symlink(program, link);
    const input = "apiVersion: signalman.dev/v1alpha1\nkind: Notification\n";
    const { status, stdout } = signalman(["check", "-"], { input, program: link });
    expect({ status, lines: stdout.trimEnd().split("\n") }).toEqual({
      status: 1,
      lines: [
        '-:1:1: metadata: "metadata" is required. Set it to { name: … }. [MissingField]',
        '-:1:1: spec: "spec" is required. Set it to an object with "suspend", "timing", "maxOffline", "targetsFrom", "modified", "overrides", "gitRepos", "helmOps", "destinations" or "targets". [MissingField]',
      ],
    });
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("run refuses to start where new Function works, and not with the flags of bin/signalman", () => {
  const unsafe = spawnSync(process.execPath, [join(root, "src/main.ts"), "run", "--no-app", "--no-watcher"], {
    encoding: "utf8",
    env,
    timeout: patienceMs,
  });
  expect({ status: unsafe.status, isUnsafe: unsafe.stderr.includes("[UnsafeRuntime]") }).toEqual({ status: 2, isUnsafe: true });
  const safe = signalman(["run", "--no-app", "--no-watcher"]);
  expect({ status: safe.status, stderr: safe.stderr }).toEqual({
    status: 2,
    stderr: "signalman run: --no-app and --no-watcher together leave nothing to run. Remove one of them. [SettingConflict]\n",
  });
});

test("the npm package's program prints the required Node version if the current one is too old", () => {
  const old =
    'data:text/javascript,Object.defineProperty(process, "versions", { value: { ...process.versions, node: "18.20.4" } })';
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--import", old, join(root, "bin/signalman.cjs"), "check"], {
    encoding: "utf8",
    env,
    timeout: patienceMs,
  });
  expect({ status, stdout, stderr }).toEqual({
    status: 2,
    stdout: "",
    stderr: "signalman: this is Node 18.20.4, and 20.19 or newer is needed. Install it from https://nodejs.org.\n",
  });
});
