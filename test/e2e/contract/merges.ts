import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import { landingsIn, leftAfter, outlineOf, pathsOf } from "../../support/samples/landings-text.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();
const methods = ["merge", "squash", "rebase", "fast-forward"] as const;
type Method = (typeof methods)[number];

/** How every git host reports what has landed on a branch. The tests share one repository, and run in order. */
export function mergesContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let reader: GitReader;
  let root: string;
  let count = 0;
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    reader = new GitReader({ getHost: () => hosts.as(server), clock: systemClock });
    root = head();
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  const head = (branch = "main") => server.git.head(branch)!;
  const newFile = (): Files => ({ [`file-${(count += 1)}`]: `Line ${count}\n` });
  const without = (files: Files): Files => Object.fromEntries(Object.keys(files).map((it) => [it, null]));
  const commit = (files = newFile(), branch = "main") => server.git.commit(files, { message: `Step ${(count += 1)}`, branch });
  const mergeBranch = async (branch: string, title: string, method: Method, base = "main") =>
    await server.merge(await server.openPullRequest(branch, title, { base }), method);

  /** A new branch with a commit for each change. */
  async function branchWith(changes: readonly Files[], from = "main"): Promise<string> {
    const branch = `change-${(count += 1)}`;
    await server.git.createBranch(branch, head(from));
    for (const files of changes) await commit(files, branch);
    return branch;
  }

  /** Unless the method forbids it, the base gets a push before the merge. */
  async function merged(title: string, method: Method, changes: readonly Files[], base = "main"): Promise<string> {
    const branch = await branchWith(changes, base);
    if (method !== "fast-forward") await commit(newFile(), base);
    return await mergeBranch(branch, title, method, base);
  }

  async function since(base: string, branch = "main") {
    await server.push();
    const answer = await reader.pullRequests({ repository: server.repository, base, head: head(branch), branch }, signal);
    expect(answer).toMatchObject({ root: base });
    return landingsIn(answer);
  }

  const roundOf = (method: Method) => ["change", "undo", "redo"].map((it) => (method === "fast-forward" ? it : `push, ${it}`));

  test.each(methods)("a change, its undoing by hand and its return are one landing each, by %s", async (method) => {
    const [base, one, two] = [head(), newFile(), newFile()];
    const sha = await merged("change", method, [one, two]);
    const change = (await since(base)).at(-1)!;
    expect([change.commit, change.pullRequest?.mergeCommit, pathsOf(change)]).toEqual([
      sha,
      sha,
      Object.keys({ ...one, ...two }).sort(),
    ]);
    await merged("undo", method, [without(one), without(two)]);
    expect(leftAfter(await since(base))).toEqual({ change: "undone by undo", undo: "whole" });
    await merged("redo", method, [one, two]);
    const landings = await since(base);
    expect(outlineOf(landings)).toBe(roundOf(method).join(", "));
    expect(leftAfter(landings)).toEqual({ change: "whole", undo: "undone by redo", redo: "whole" });
  });

  test("a long range gives the same answer", async () => {
    expect(outlineOf(await since(root))).toBe(methods.flatMap(roundOf).join(", "));
  });

  test.each(["merge", "rebase"] as const)("after a %s, a pull request is undone only with all its commits", async (method) => {
    const [base, one, two] = [head(), newFile(), newFile()];
    await merged("change", method, [one, two]);
    await commit(without(two));
    expect(leftAfter(await since(base))).toEqual({ change: "partial" });
    await commit(without(one));
    expect(leftAfter(await since(base))).toEqual({ change: "undone by a push" });
  });

  test("an undoing counts although its date is before that of the change", async () => {
    const [base, file] = [head(), newFile()];
    await merged("change", "merge", [file]);
    const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() - 60_000);
    const branch = await branchWith([without(file)]).finally(() => clock.mockRestore());
    await commit();
    await mergeBranch(branch, "undo", "merge");
    expect(leftAfter(await since(base))).toEqual({ change: "undone by undo", undo: "whole" });
  });

  const stacks = methods.slice(0, 3).flatMap((inner) => methods.slice(0, 3).map((outer) => [inner, outer] as const));

  test.each(stacks)("a %s into a branch is carried by that branch's %s, as far as its diff has it", async (inner, outer) => {
    const [base, dropped] = [head(), newFile()];
    const branch = await branchWith([newFile()]);
    await merged("kept", inner, [newFile(), newFile()], branch);
    await merged("dropped", inner, [dropped], branch);
    await commit(without(dropped), branch);
    await commit();
    await mergeBranch(branch, "carrier", outer);
    const landings = await since(base);
    // GitLab rebases the branch itself, and then fast-forwards to it.
    const isRewritten = server.name === "gitlab" && outer === "rebase";
    expect(outlineOf(landings)).toBe("push, carrier(push, push, kept, push, dropped, push)");
    expect(leftAfter(landings)).toEqual({
      carrier: "whole",
      kept: "whole",
      dropped: isRewritten ? expect.stringMatching(/^undone by /) : "undone by carrier",
    });
  });

  test("a promotion by fast-forward carries the pull requests, on its own branch", async () => {
    const base = head();
    await server.git.createBranch("production", base);
    await merged("one", "squash", [newFile()]);
    await merged("two", "merge", [newFile()]);
    await mergeBranch("main", "promote", "fast-forward", "production");
    expect(outlineOf(await since(base))).toBe("push, one, push, two");
    const promoted = await since(base, "production");
    expect(outlineOf(promoted)).toBe("promote(push, one, push, two)");
    expect(leftAfter(promoted)).toEqual({ one: "whole", two: "whole", promote: "whole" });
  });

  test.each(["merge", "squash"] as const)("a %s names the head that was merged, though its branch goes on", async (method) => {
    const [base, headSha] = [head("production"), await commit()];
    const mergeCommit = await mergeBranch("main", "promote", method, "production");
    await commit();
    expect(await since(base, "production")).toMatchObject([{ pullRequest: { mergeCommit, headSha } }]);
  });

  test("a reverted promotion takes back the pull requests that it carried", async () => {
    const base = head();
    await server.git.createBranch("release", base);
    await merged("carried", "squash", [newFile()]);
    await server.git.revert(await mergeBranch("main", "promote", "merge", "release"), { branch: "release" });
    expect(leftAfter(await since(base, "release"))).toEqual({ carried: "undone by a push", promote: "undone by a push" });
  });
}
