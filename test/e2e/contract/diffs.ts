import { afterAll, beforeAll, expect, test } from "vitest";
import { runGit } from "../../../simulator/world/git-process.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { diffFilesMax } from "../../../src/hosts/shared/file-diffs.ts";
import type { FileDiff, HostGit } from "../../../src/ports/git-host.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();

const changed = (path: string, patch: string | null): FileDiff => ({ path, oldPath: path, patch });
const added = (path: string, line: string) => changed(path, `@@ -0,0 +1 @@\n+${line}`);
const sorted = (files: readonly FileDiff[]) => files.toSorted((one, other) => (one.path < other.path ? -1 : 1));
const many = (folder: string, length: number, text = "") =>
  Object.fromEntries(Array.from({ length }, (_, index) => [`${folder}/${index}`, `${folder} ${index}\n${text}`]));

/** How every git host reports what a commit changed. The tests share one repository, and run in order. */
export function diffsContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let hostGit: HostGit;
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    ({ git: hostGit } = await hosts.as(server).open(server.repository, signal));
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  async function diffOf(sha: string) {
    await server.push();
    const files = await hostGit.diff(sha);
    return files && sorted(files);
  }
  const diffAfter = async (files: Files) => await diffOf(await server.git.commit(files));

  /** Commits a file with git's mode for an executable or a symbolic link. */
  async function commitMode(mode: string, path: string, content: string): Promise<string> {
    const { git } = server;
    const head = `commit refs/heads/main\ncommitter Ada <ada@example.com> 1 +0000\ndata 0\nfrom ${git.head("main")}`;
    const input = `${head}\nM ${mode} inline ${path}\ndata ${content.length}\n${content}\n`;
    await runGit(git.directory, ["fast-import", "--quiet"], { input });
    return (await git.takePushes()).at(-1)!;
  }

  test("a root commit adds its files, whatever its message says, and an empty commit has none", async () => {
    const message = "Begin\n\ndiff --git a/quoted b/quoted\n@@ -1 +1 @@\n+quoted";
    expect(await diffOf(await server.git.commit({ "a.yaml": "a\n" }, { branch: "root", message }))).toEqual([
      added("a.yaml", "a"),
    ]);
    expect(await diffAfter({})).toEqual([]);
  });

  test("a patch has only hunks, and keeps lines that look like headers, and carriage returns", async () => {
    await server.git.commit({ "app.yaml": "-- a/x\nkept\n", gone: "gone\n", windows: "a\r\nb\r\n", unended: "one" });
    const files = {
      "app.yaml": "++ b/x\nkept\n\ndiff --git a/y b/y\nBinary files a/y and b/y differ\n",
      empty: "",
      gone: null,
      unended: "two",
      windows: "a\r\nc\rdiff --git a/z b/z\r\n",
    };
    expect(await diffAfter(files)).toEqual([
      changed("app.yaml", "@@ -1,2 +1,5 @@\n--- a/x\n+++ b/x\n kept\n+\n+diff --git a/y b/y\n+Binary files a/y and b/y differ"),
      changed("empty", ""),
      changed("gone", "@@ -1 +0,0 @@\n-gone"),
      changed("unended", "@@ -1 +1 @@\n-one\n+two"),
      changed("windows", "@@ -1,2 +1,2 @@\n a\r\n-b\r\n+c\rdiff --git a/z b/z\r"),
    ]);
  });

  test("paths are as in the repository, also when files move", async () => {
    const paths = ["a b/c b/d.yaml", "grüße/日本 🚀.yaml", 'say "so"', "back\\slash", "tab\there", "ends "];
    const all = (fileOf: (path: string) => [string, string | null]) => Object.fromEntries(paths.map(fileOf));
    expect(await diffAfter(all((it) => [it, `${it}\n`]))).toEqual(sorted(paths.map((it) => added(it, it))));
    const moved = await diffAfter({ ...all((it) => [it, null]), ...all((it) => [`new ${it}`, `${it}\n`]) });
    expect(moved).toEqual(sorted(paths.map((it) => ({ path: `new ${it}`, oldPath: it, patch: "" }))));
  });

  test("a file that moves and changes has both paths and its lines", async () => {
    const kept = "a line that stays\nanother line that stays\n";
    await server.git.commit({ "old/values.yaml": `${kept}tag: 1\n` });
    const patch = "@@ -1,3 +1,3 @@\n a line that stays\n another line that stays\n-tag: 1\n+tag: 2";
    expect(await diffAfter({ "old/values.yaml": null, "new/values.yaml": `${kept}tag: 2\n` })).toEqual([
      { path: "new/values.yaml", oldPath: "old/values.yaml", patch },
    ]);
  });

  test("a binary file has no patch, unless it only moves", async () => {
    expect(await diffAfter({ "my logo.png": "\0one", text: "a\n" })).toEqual([changed("my logo.png", null), added("text", "a")]);
    expect(await diffAfter({ "my logo.png": "\0two" })).toEqual([changed("my logo.png", null)]);
    expect(await diffAfter({ "my logo.png": null, logo: "\0two" })).toEqual([
      { path: "logo", oldPath: "my logo.png", patch: "" },
    ]);
    expect(await diffAfter({ logo: null })).toEqual([changed("logo", null)]);
  });

  test("a new mode changes no line, and a file that becomes a link is listed once", async () => {
    await server.git.commit({ "run it.sh": "true\n" });
    expect(await diffOf(await commitMode("100755", "run it.sh", "true\n"))).toEqual([changed("run it.sh", "")]);
    expect(await diffOf(await commitMode("120000", "run it.sh", "text"))).toEqual([
      changed("run it.sh", "@@ -1 +0,0 @@\n-true\n@@ -0,0 +1 @@\n+text"),
    ]);
  });

  test.each(["merge", "squash"] as const)("a %s has what the branch brought, and not what main had gained", async (method) => {
    await server.git.commit({ [`${method}/one`]: "one\n" }, { branch: method, parents: [server.git.head("main")!] });
    await server.git.commit({ [`${method}/two`]: "two\n" }, { branch: method });
    await server.git.commit({ [`${method}/meanwhile`]: "meanwhile\n" });
    const sha = await server.merge(await server.openPullRequest(method, method), method);
    expect(await diffOf(sha)).toEqual([added(`${method}/one`, "one"), added(`${method}/two`, "two")]);
  });

  test("files are read over several pages, up to our limit", async () => {
    expect(await diffAfter(many("most", diffFilesMax))).toHaveLength(diffFilesMax);
    expect(await diffAfter(many("more", diffFilesMax + 1))).toBeNull();
  });

  test("patches that are too large in all give no diff, also if no answer can hold them", async () => {
    const text = `${"x".repeat(999)}\n`.repeat(190);
    expect(await diffAfter(many("large", 23, text))).toBeNull();
    expect(await diffAfter(many("huge", 95, text))).toBeNull();
  });

  test("an unknown commit and a wrong token are refused", async () => {
    const failure = async (token: string, sha: string) => {
      const host = hosts.as(server, { token });
      const asking = host.open(server.repository, signal).then((it) => it.git.diff(sha));
      return await asking.catch((error: unknown) => host.classifyError(error, 0));
    };
    expect(await failure(server.tokens.signalman, "0123456789".repeat(4))).toMatchObject({
      kind: "refused",
      only: "unknownCommit",
    });
    expect(await failure("wrong", server.git.head("main")!)).toMatchObject({ kind: "refused", status: 401 });
  });
}
