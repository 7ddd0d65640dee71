import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { root, type, typeWell } from "./terminal.ts";

const { engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { engines: { node: string } };
const oldest = `${engines.node.replace(">=", "")}.0`;

/** The folder with the program of the oldest Node that package.json allows. */
let oldestNode = "";
const folders: string[] = [];

beforeAll(() => {
  const folder = emptyFolder();
  const name = `node-${process.platform}-${process.arch}`;
  typeWell(["npm", "install", "--no-audit", "--no-fund", "--ignore-scripts", `${name}@${oldest}`], { folder });
  oldestNode = join(folder, "node_modules", name, "bin");
});

afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

test("the packed package runs check, render and replay in an empty folder", () => {
  const folder = emptyFolder();
  typeWell(["npm", "pack", "--pack-destination", folder], { folder: root, path: [join(root, "node_modules/.bin")] });
  const packed = readdirSync(folder).filter((it) => it.endsWith(".tgz"));
  typeWell(["npm", "install", "--no-audit", "--no-fund", `./${packed.join()}`], { folder });
  worksIn(folder);
});

test("the package installed from a git URL runs them too", () => {
  const folder = emptyFolder();
  typeWell(["npm", "install", "--no-audit", "--no-fund", `git+file://${root}`], { folder });
  worksIn(folder);
});

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "signalman-package-"));
  folders.push(folder);
  return folder;
}

/** With the oldest Node, and no other package beside it. */
function worksIn(folder: string): void {
  expect(readdirSync(join(folder, "node_modules")).filter((it) => !it.startsWith("."))).toEqual(["signalman"]);
  copyFileSync(join(root, "deploy/example-notification.yaml"), join(folder, "notification.yaml"));
  copyFileSync(join(root, "test/recordings/0.16.1-02-second-commit.jsonl.gz"), join(folder, "fleet.jsonl.gz"));
  const surroundings = { folder, path: [oldestNode] };
  expect(typeWell(["node", "--version"], surroundings)).toBe(`v${oldest}\n`);

  const signalman = (...args: string[]) => type(["npx", "--no", "signalman", ...args], surroundings);
  const checked = signalman("check", "notification.yaml");
  expect(checked).toMatchObject({ status: 0, stdout: "" });
  expect(checked.stderr).toContain("Notifications checked: 1; errors: 0");
  expect(signalman("render", "notification.yaml", "--event", "GitRepoReady").stdout).toContain("/repos/acme/shop/statuses/");
  const replayed = signalman("replay", "fleet.jsonl.gz", "--notification", "notification.yaml");
  const fromTheClone = typeWell(
    [join(root, "bin/signalman"), "replay", "fleet.jsonl.gz", "--notification", "notification.yaml"],
    { folder },
  );
  // Requests name the Node that makes them.
  const withoutNode = (text: string) => text.replaceAll(/Node\.js\/\d+/g, "Node.js");
  expect(replayed.status).toBe(0);
  expect(withoutNode(replayed.stdout)).toBe(withoutNode(fromTheClone));
  expect(fromTheClone).toContain("Deployed to");
}
