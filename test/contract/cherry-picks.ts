import { afterAll, beforeAll, expect, test } from "vitest";
import type { MergeMethod } from "../../simulator/world/github-pull-request.ts";
import { systemClock } from "../../src/clock/system-clock.ts";
import { HistoryReader } from "../../src/hosts/history-reader.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();
const nowhere = "0123456789".repeat(4);
const branch = "production";

/** How the originals of cherry-picks are found on every git host. The tests share one repository. */
export function cherryPicksContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: HistoryReader;
  let deployed: string;
  let files = 0;
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    reader = new HistoryReader({ hostOf: () => hosts.as(server), clock: systemClock });
    deployed = server.git.head("main")!;
    await server.git.createBranch(branch, deployed);
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  const commit = (options: object) => server.git.commit({ [`file-${(files += 1)}`]: "" }, options);
  const pick = (sha: string, { text = "Copy", ...options }: { text?: string; branch?: string; parents?: string[] } = {}) =>
    commit({ branch, message: `${text}\n\n(cherry picked from commit ${sha})`, ...options });
  const revert = (sha: string) => commit({ branch, message: `Revert\n\nThis reverts commit ${sha}.` });

  /** Merges a pull request of two commits into main, which moves before and after. */
  async function merged(title: string, method: MergeMethod) {
    const first = await commit({ branch: title, parents: [server.git.head("main")] });
    const second = await commit({ branch: title });
    await commit({});
    const merge = await server.merge(await server.openPullRequest(title, title), method);
    return { first, second, merge, later: await commit({}) };
  }

  /** What production's commits since the last call bring and take. */
  async function deploy(base = deployed): Promise<readonly string[]> {
    await server.push();
    deployed = server.git.head(branch)!;
    const answer = await reader.pullRequests(
      { repository: server.repository, base, head: deployed, branch, withOriginals: true },
      signal,
    );
    if (answer.kind !== "pullRequests") throw new Error(JSON.stringify(answer));
    return [
      ...answer.pullRequests.map(({ title, copy }) => (copy?.isPartial === true ? `part of ${title}` : title)),
      ...(answer.reverts ?? []).flatMap(({ pullRequest }) => (pullRequest ? [`reverted ${pullRequest.title}`] : [])),
      ...(answer.unknownOriginals ?? []).map(({ named }) => `unknown ${named}`),
    ];
  }

  test("a merged pull request is whole with its merge commit, or with all its commits", async () => {
    const { first, second, merge } = await merged("one", "merge");
    await pick(merge);
    expect(await deploy()).toEqual(["one"]);
    await pick(second);
    expect(await deploy()).toEqual(["part of one"]);
    await pick(first);
    await pick(second);
    expect(await deploy()).toEqual(["one"]);
    await pick(await commit({}), { text: `Revert\n\nThis reverts commit ${first}.` });
    expect(await deploy()).toEqual(["reverted one"]);
  });

  test("the last commit of a rebased pull request is only a part of it", async () => {
    const { merge } = await merged("rebased", "rebase");
    await pick(merge);
    expect(await deploy()).toEqual(["part of rebased"]);
    await pick(server.git.lookup(merge)!.parents[0]!);
    await pick(merge);
    expect(await deploy()).toEqual(["rebased"]);
  });

  test("a squashed pull request goes and returns with its copy", async () => {
    const { merge } = await merged("two", "squash");
    const copy = await pick(merge);
    expect(await deploy()).toEqual(["two"]);
    const undoing = await revert(copy);
    expect(await deploy()).toEqual(["reverted two"]);
    await revert(undoing);
    expect(await deploy()).toEqual(["two"]);
    await revert(await pick(merge));
    expect(await deploy()).toEqual(["reverted two"]);
  });

  test("a copy is found behind a merge commit, and is reverted with it", async () => {
    await pick((await merged("three", "squash")).merge, { branch: "backport", parents: [deployed] });
    const merge = await server.git.merge("backport", { into: branch });
    expect(await deploy("")).toEqual(["three"]);
    await revert(merge);
    expect(await deploy()).toEqual(["reverted three"]);
  });

  test("bad references, and a commit without a pull request, hide no other original", async () => {
    const direct = await commit({});
    const { merge, later } = await merged("four", "merge");
    for (const sha of [nowhere, "../main", direct, later]) await pick(sha);
    const base = deployed;
    expect(await deploy()).toEqual([`unknown ${nowhere}`, "unknown ../main"]);
    await pick(merge);
    expect(await deploy(base)).toContain("four");
  });
}
