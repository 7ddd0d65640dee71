import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { systemClock } from "../../src/clock/system-clock.ts";
import { HistoryReader } from "../../src/hosts/history-reader.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();
const gitsLine = (sha: string) => `Revert "It"\n\nThis reverts commit ${sha}.`;

/** How every git host tells what was merged and what was reverted. The tests share one repository, and run in order. */
export function mergesContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: HistoryReader;
  let root: string;
  let files = 0;
  /** By number. */
  const titles = new Map<number, string>();
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    reader = new HistoryReader({ hostOf: () => hosts.as(server), clock: systemClock });
    root = head();
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  const head = (branch = "main") => server.git.head(branch)!;
  const commit = (message: string, branch = "main") => server.git.commit({ [`file-${(files += 1)}`]: "" }, { message, branch });
  type Method = Parameters<HostUnderTest["merge"]>[1];

  async function mergeBranch(branch: string, title: string, method: Method, more = {}) {
    const number = await server.openPullRequest(branch, title, more);
    titles.set(number, title);
    return { number, sha: await server.merge(number, method) };
  }

  /** Merges a pull request with a commit for each message. `made`: what a person would revert, newest first. */
  async function merged(title: string, method: Method, messages: readonly string[], body = "") {
    const branch = `change-${titles.size}`;
    await server.git.createBranch(branch, head());
    const own = [];
    for (const message of messages) own.push(await commit(message, branch));
    const base = method === "fast-forward" ? head() : await commit("Meanwhile");
    const { number, sha } = await mergeBranch(branch, title, method, { body });
    return { number, sha, base, own, made: method === "merge" ? [sha] : (await server.git.range(base, sha)).toReversed() };
  }

  async function answerFor(base: string, to = head(), branch = "main") {
    const answer = await reader.pullRequests({ repository: server.repository, base, head: to, branch }, signal);
    if (answer.kind !== "pullRequests") throw new Error(JSON.stringify(answer));
    return answer;
  }

  /** The titles of the range's pull requests, and then its reverts. */
  async function found(...range: Parameters<typeof answerFor>): Promise<readonly string[]> {
    const { pullRequests, reverts = [] } = await answerFor(...range);
    const by = (name: string) => (/^[#!]/.test(name) ? titles.get(Number(name.slice(1))) : "a push");
    const undone = reverts.flatMap(({ pullRequest, byName }) => (pullRequest ? [`${pullRequest.title} by ${by(byName)}`] : []));
    return [...pullRequests.map((it) => it.title), ...undone];
  }

  test.each(["merge", "squash", "rebase", "fast-forward"] as const)("a revert and its revert, each by %s", async (method) => {
    const change = await merged("change", method, ["One", "Two"]);
    const undo = await merged("undo", method, [...change.made.map(gitsLine), "Explain why"]);
    const redo = await merged("redo", method, [...undo.made.map(gitsLine), "Mend it"]);
    expect(await found(change.base, undo.sha)).toEqual(["change", "undo", "change by undo"]);
    expect(await found(change.sha, undo.sha)).toEqual(["undo", "change by undo"]);
    expect(await found(change.base)).toEqual(["change", "undo", "redo", "undo by redo"]);
    expect(await found(undo.sha)).toEqual(["change", "redo", "undo by redo"]);
    expect((await answerFor(redo.base)).pullRequests.at(-1)?.mergeCommit).toBe(redo.sha);
  });

  test("a long range gives the same answer", async () => {
    const round = ["change", "undo", "redo"];
    expect(await found(root)).toEqual([...round, ...round, ...round, ...round, ...Array<string>(4).fill("undo by redo")]);
  });

  test.each(["merge", "rebase"] as const)("after a %s, a pull request is reverted only with all its commits", async (method) => {
    const { base, sha, own, made } = await merged("change", method, ["One", "Two"]);
    const [second = "", first = ""] = method === "merge" ? own.toReversed() : made;
    await commit(gitsLine(second));
    await server.push();
    expect([await found(base), await found(sha)]).toEqual([["change"], []]);
    await commit(gitsLine(first.slice(0, 10)));
    await server.push();
    expect([await found(base), await found(sha)]).toEqual([["change", "change by a push"], ["change by a push"]]);
  });

  test("a revert counts although its date is before that of the commit that it reverts", async () => {
    const { base, sha } = await merged("change", "merge", ["One"]);
    await server.git.createBranch("slow-clock", sha);
    const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() - 60_000);
    await commit(gitsLine(sha), "slow-clock").finally(() => clock.mockRestore());
    await commit("Meanwhile");
    await mergeBranch("slow-clock", "undo", "merge");
    expect(await found(base)).toEqual(["change", "undo", "change by undo"]);
  });

  test("the host's own words count in a description", async () => {
    const { number, sha } = await merged("change", "squash", ["One"]);
    const words = {
      github: `Reverts acme/shop#${number}`,
      gitlab: `This reverts merge request !${number}`,
      gitea: `revert ${sha}`,
    };
    await merged("undo", "squash", ["Take it back"], words[server.name]);
    expect(await found(sha)).toEqual(["undo", "change by undo"]);
  });

  test("a promotion by fast-forward comes with the pull requests that it carries, on its own branch", async () => {
    const base = head();
    await server.git.createBranch("production", base);
    await merged("one", "squash", ["One"]);
    const { sha } = await merged("two", "merge", ["Two"]);
    await mergeBranch("main", "promote", "fast-forward", { base: "production" });
    expect(await found(base, sha, "main")).toEqual(["one", "two"]);
    expect(await found(base, sha, "production")).toEqual(["one", "two", "promote"]);
  });

  test.each(["merge", "squash"] as const)("a %s names the head that was merged, though its branch goes on", async (method) => {
    const [base, headSha] = [head("production"), await commit("Promoted")];
    const { sha } = await mergeBranch("main", "promote", method, { base: "production" });
    await commit("Only on main");
    await server.push();
    expect((await answerFor(base, sha, "production")).pullRequests).toMatchObject([{ mergeCommit: sha, headSha }]);
  });

  test("a reverted promotion takes back the pull requests that it carried", async () => {
    await server.git.createBranch("release", head());
    await merged("carried", "squash", ["One"]);
    const { sha } = await mergeBranch("main", "promote", "merge", { base: "release" });
    const undone = await commit(gitsLine(sha), "release");
    await server.push();
    expect(await found(sha, undone, "release")).toEqual(["carried by a push", "promote by a push"]);
  });
}
