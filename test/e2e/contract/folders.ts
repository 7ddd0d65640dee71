import { afterAll, beforeAll, expect, test } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../../simulator/world/github-pull-request.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import { diffFilesMax } from "../../../src/hosts/shared/file-diffs.ts";
import type { GitHost, HostGit } from "../../../src/ports/git-host.ts";
import { landingsIn, pathsOf } from "../../support/samples/landings-text.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();

/** How every git host reports the files of landings. The tests share one repository, and run in order. */
export function foldersContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: GitReader;
  const asked: string[] = [];
  const heads: string[] = [];
  const counting = (git: HostGit): HostGit => ({
    ...git,
    withCache: (recall) => counting(git.withCache?.(recall) ?? git),
    diff: (sha) => (asked.push(sha), git.diff(sha)),
  });
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    const host = hosts.as(server);
    const open: GitHost["open"] = async (...given) => {
      const hosted = await host.open(...given);
      return { ...hosted, git: counting(hosted.git) };
    };
    reader = new GitReader({ getHost: () => ({ ...host, open }), clock: systemClock });
    heads.push(await server.git.commit({ "old/moved.yaml": "A text that moves.\n", "gone/a.yaml": "gone" }));
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  async function merge(files: Files, method: MergeMethod): Promise<void> {
    const branch = `change-${heads.length}`;
    await server.git.commit(files, { branch, parents: heads.slice(-1) });
    await server.git.commit({ [`pushed/${branch}`]: branch });
    heads.push(await server.merge(await server.openPullRequest(branch, branch), method));
  }

  async function pathsSince(base: number) {
    const range = { base: heads[base]!, head: heads.at(-1)!, branch: "main" };
    return landingsIn(await reader.pullRequests({ repository: server.repository, ...range }, signal)).map(pathsOf);
  }

  test("a landing has only its own files, and each diff is asked for once for all questions", async () => {
    await merge({ "cart/a.yaml": "a", "cart/b.yaml": "b", "README.md": "" }, "merge");
    await merge({ "old/moved.yaml": null, "new/grüße/moved.yaml": "A text that moves.\n" }, "squash");
    await merge({ "gone/a.yaml": null }, "rebase");
    const ofPullRequests = [
      ["README.md", "cart/a.yaml", "cart/b.yaml"],
      ["new/grüße/moved.yaml", "old/moved.yaml"],
      ["gone/a.yaml"],
    ];
    const paths = ofPullRequests.flatMap((it, index) => [[`pushed/change-${index + 1}`], it]);
    expect(await Promise.all([pathsSince(0), pathsSince(1)])).toEqual([paths, paths.slice(2)]);
    expect(await pathsSince(2)).toEqual(paths.slice(4));
    expect([asked.length, new Set(asked).size]).toEqual([6, 6]);
  });

  test("a diff with too many files leaves only its own landing without files", async () => {
    await merge(
      Object.fromEntries(Array.from({ length: diffFilesMax + 1 }, (_, index) => [`many/${index}`, `${index}`])),
      "merge",
    );
    expect(await pathsSince(3)).toEqual([["pushed/change-4"], null]);
  });
}
