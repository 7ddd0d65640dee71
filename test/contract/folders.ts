import { afterAll, beforeAll, expect, test } from "vitest";
import type { Files } from "../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../simulator/world/github-pull-request.ts";
import { systemClock } from "../../src/clock/system-clock.ts";
import { HistoryReader } from "../../src/hosts/history-reader.ts";
import type { GitHost, HostHistory } from "../../src/ports/git-host.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();

/** How every git host tells the folders of pull requests. The tests share one repository, and run in order. */
export function foldersContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: HistoryReader;
  const listed: number[] = [];
  const heads: string[] = [];
  const counting = (history: HostHistory): HostHistory => ({
    ...history,
    remembering: (recall) => counting(history.remembering?.(recall) ?? history),
    changedFiles: (number) => (listed.push(number), history.changedFiles(number)),
  });
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    const host = hosts.as(server);
    const open: GitHost["open"] = async (...given) => {
      const hosted = await host.open(...given);
      return { ...hosted, history: counting(hosted.history) };
    };
    reader = new HistoryReader({ hostOf: () => ({ ...host, open }), clock: systemClock });
    heads.push(await server.git.commit({ "old/moved.yaml": "A text that moves.\n", "gone/a.yaml": "gone" }));
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  async function merge(files: Files, method: MergeMethod): Promise<void> {
    const branch = `change-${heads.length}`;
    await server.git.commit(files, { branch, parents: heads.slice(-1) });
    await server.git.commit({ [`pushed/${branch}`]: branch });
    heads.push(await server.merge(await server.openPullRequest(branch, branch), method));
  }

  async function foldersSince(base: number, withFolders = true) {
    const range = { base: heads[base]!, head: heads.at(-1)!, branch: "main" };
    const answer = await reader.pullRequests({ repository: server.repository, ...range, withFolders }, signal);
    if (answer.kind !== "pullRequests") throw new Error(JSON.stringify(answer));
    return answer.pullRequests.map((it) => it.folders?.toSorted());
  }

  test("files are listed only on demand, for several pull requests, and once for all questions", async () => {
    await merge({ "cart/a.yaml": "a", "cart/b.yaml": "b", "README.md": "" }, "merge");
    expect(await foldersSince(0)).toEqual([undefined]);
    await merge({ "old/moved.yaml": null, "new/grüße/moved.yaml": "A text that moves.\n" }, "squash");
    await merge({ "gone/a.yaml": null }, "rebase");
    expect(await foldersSince(0, false)).toEqual([undefined, undefined, undefined]);
    expect(listed).toEqual([]);
    const folders = [["", "cart"], ["new/grüße", "old"], ["gone"]];
    expect(await Promise.all([foldersSince(0), foldersSince(1)])).toEqual([folders, folders.slice(1)]);
    expect(listed.toSorted((one, other) => one - other)).toEqual([1, 2, 3]);
  });

  test("files are read over several pages, but a very long list gives no folders", async () => {
    const many = (folder: string, length: number) =>
      Object.fromEntries(Array.from({ length }, (_, index) => [`${folder}/${index}`, `${folder} ${index}`]));
    await merge({ ...many("a", 101), "z/last": "last" }, "merge");
    await merge(many("b", 301), "merge");
    expect(await foldersSince(3)).toEqual([["a", "z"], undefined]);
  });
}
