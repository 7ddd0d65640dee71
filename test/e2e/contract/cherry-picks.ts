import { afterAll, beforeAll, expect, test } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../../simulator/world/github-pull-request.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import { landingsIn, leftAfter } from "../../support/samples/landings-text.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();
const nowhere = "0123456789".repeat(4);
const branch = "production";

/** How the originals of cherry-picks are found on every git host. The tests share one repository. */
export function cherryPicksContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: GitReader;
  let deployed: string;
  let files = 0;
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    reader = new GitReader({ getHost: () => hosts.as(server), clock: systemClock });
    deployed = server.git.head("main")!;
    await server.git.createBranch(branch, deployed);
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  const commit = (options: object) => server.git.commit({ [`file-${(files += 1)}`]: `Line ${files}\n` }, options);
  const revert = (sha: string) => server.git.revert(sha, { branch });

  /** The copy adds the files that the commit added to its first parent. */
  async function pick(sha: string, options: { branch?: string; parents?: string[] } = {}): Promise<string> {
    const message = `Copy\n\n(cherry picked from commit ${sha})`;
    const parent = server.git.lookup(sha)?.parents[0];
    if (parent === undefined) return await commit({ branch, message });
    const [before, after] = [await server.git.files(parent), await server.git.files(sha)];
    const added: Files = Object.fromEntries([...after].filter(([path]) => !before.has(path)));
    return await server.git.commit(added, { branch, message, ...options });
  }

  /** Merges a pull request of two commits into main. Main gets other commits before and after the merge. */
  async function merged(title: string, method: MergeMethod) {
    const first = await commit({ branch: title, parents: [server.git.head("main")] });
    const second = await commit({ branch: title });
    await commit({});
    const merge = await server.merge(await server.openPullRequest(title, title), method);
    return { first, second, merge, later: await commit({}) };
  }

  /** Returns what remains of each pull request after production's commits since `base`. */
  async function deploy(base = deployed): Promise<Readonly<Record<string, string>>> {
    await server.push();
    deployed = server.git.head(branch)!;
    const answer = await reader.pullRequests(
      { repository: server.repository, base, head: deployed, branch, withOriginals: true },
      signal,
    );
    const unknown = answer.kind === "pullRequests" ? (answer.unknownOriginals ?? []) : [];
    return {
      ...leftAfter(landingsIn(answer)),
      ...Object.fromEntries(unknown.map(({ originalSha }) => [originalSha, "no such commit"])),
    };
  }

  test("a merged pull request is whole with its merge commit", async () => {
    await pick((await merged("zero", "merge")).merge);
    expect(await deploy()).toEqual({ zero: "whole" });
  });

  test.each(["merge", "rebase"] as const)("after a %s, one commit of two does not confirm a pull request", async (method) => {
    const { first, second, merge } = await merged(method, method);
    const [one, two] = method === "merge" ? [first, second] : [server.git.lookup(merge)!.parents[0]!, merge];
    const base = deployed;
    await pick(two);
    expect(await deploy()).toEqual({ [method]: "unknown" });
    await pick(one);
    expect(await deploy(base)).toEqual({ [method]: "whole" });
  });

  test("a squashed pull request goes and returns with its copy", async () => {
    const base = deployed;
    const copy = await pick((await merged("two", "squash")).merge);
    expect(await deploy()).toEqual({ two: "whole" });
    const undoing = await revert(copy);
    expect(await deploy(base)).toEqual({ two: "undone by a push" });
    await revert(undoing);
    expect(await deploy(base)).toEqual({ two: "whole" });
  });

  test("a copy is found behind a merge commit, and is undone with it", async () => {
    const base = deployed;
    await pick((await merged("three", "squash")).merge, { branch: "backport", parents: [base] });
    const merge = await server.git.merge("backport", { into: branch });
    expect(await deploy("")).toEqual({ three: "whole" });
    await revert(merge);
    expect(await deploy(base)).toEqual({ three: "undone by a push" });
  });

  test.each(["squash", "rebase"] as const)("a copy is found in a backport's %s", async (method) => {
    const [title, backport] = [`for-${method}`, `backport-${method}`];
    await pick((await merged(title, "squash")).merge, { branch: backport, parents: [deployed] });
    await commit({ branch: backport });
    await commit({ branch });
    await server.merge(await server.openPullRequest(backport, "backport", { base: branch }), method);
    expect(await deploy()).toEqual({ [title]: "whole", backport: "whole" });
  });

  test("a commit that names an original, but has none of its lines, does not bring it", async () => {
    await commit({ branch, message: `Copy\n\n(cherry picked from commit ${(await merged("named", "squash")).merge})` });
    expect(await deploy()).toEqual({});
  });

  test("bad references, and a commit without a pull request, hide no other original", async () => {
    const direct = await commit({});
    const { merge, later } = await merged("four", "merge");
    for (const sha of [nowhere, "../main", direct, later]) await pick(sha);
    const base = deployed;
    expect(await deploy()).toEqual({ [nowhere]: "no such commit", "../main": "no such commit" });
    await pick(merge);
    expect(await deploy(base)).toMatchObject({ four: "whole" });
  });
}
