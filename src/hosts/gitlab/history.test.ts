import { afterEach, beforeEach, expect, test } from "vitest";
import { connectedHosts, simulatedGitLab } from "../../../test/contract/host-under-test.ts";
import { neverAborted } from "../../../test/github/destination-under-test.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { HistoryReader } from "../history-reader.ts";

let server: Awaited<ReturnType<typeof simulatedGitLab>>;
let hosts: Awaited<ReturnType<typeof connectedHosts>>;
let reader: HistoryReader;
let first: string;
let files: number;
beforeEach(async () => {
  [server, hosts] = [await simulatedGitLab(), await connectedHosts()];
  reader = new HistoryReader({ hostOf: () => hosts.as(server), clock: systemClock });
  [first, files] = [head(), 0];
});
afterEach(async () => Promise.all([server.close(), hosts.close()]));

const head = () => server.git.head("main")!;
const commit = (options = {}) => server.git.commit({ [`app/${(files += 1)}`]: "" }, options);
const since = (base: string, withFolders = false) =>
  reader.pullRequests({ repository: server.repository, base, head: head(), branch: "main", withFolders }, neverAborted);

async function merged(method: Parameters<typeof server.project.merge>[1], commits = 1): Promise<string> {
  const branch = `change-${files}`;
  await commit({ branch, parents: [head()] });
  for (let count = 1; count < commits; count += 1) await commit({ branch });
  const number = await server.openPullRequest(branch, "Change");
  if (method === "automatic-rebase") await commit();
  return await server.project.merge(number, method);
}

test("after an automatic rebase, a merge request has the commit that landed, and is reverted with its copies", async () => {
  const mergeCommit = await merged("automatic-rebase", 2);
  for (const base of [first, ""]) expect(await since(base)).toMatchObject({ pullRequests: [{ number: 1, mergeCommit }] });
  await server.git.revert(mergeCommit);
  expect(await since(mergeCommit)).toMatchObject({ reverts: [] });
  await server.git.revert(server.git.lookup(mergeCommit)!.parents[0]!);
  for (let count = 0; count < 7; count += 1) await commit();
  for (const base of [first, mergeCommit])
    expect(await since(base)).toMatchObject({ reverts: [{ commit: mergeCommit, pullRequest: { number: 1 } }] });
});

test("a project with merge requests switched off has none", async () => {
  await commit({ message: "Revert\n\nThis reverts merge request !1" });
  server.project.disabled.add("mergeRequests");
  expect(await since(first)).toMatchObject({ kind: "pullRequests", pullRequests: [] });
  const open = await reader.openPullRequests({ repository: server.repository, branch: "main" }, neverAborted);
  expect(open).toEqual({ kind: "openPullRequests", pullRequests: [] });
});

test("a long range costs no request for each commit", async () => {
  for (let count = 0; count < 3; count += 1) await merged("merge", 4);
  expect(await since(first)).toMatchObject({ pullRequests: [{ number: 1 }, { number: 2 }, { number: 3 }] });
  // The project, the relation, the commits and the merge requests.
  expect(server.project.requests).toHaveLength(4);
});

test("a question that needs more requests than the rate limit allows goes on where it stopped", async () => {
  for (let count = 0; count < 4; count += 1) await merged("automatic-rebase", 2);
  server.project.limit = { requestsMax: 6, periodMs: 3_600_000 };
  const kinds: string[] = [];
  while (kinds.length < 10 && kinds.at(-1) !== "pullRequests") {
    server.project.startPeriod(Date.now());
    kinds.push((await since(first, true)).kind);
  }
  expect([kinds[0], kinds.at(-1)]).toEqual(["unavailable", "pullRequests"]);
  expect(await since(first, true)).toMatchObject({ pullRequests: Array.from({ length: 4 }, () => ({ folders: ["app"] })) });
});

test("a diff that GitLab has cut gives no folders", async () => {
  server.project.diffFilesMax = 1;
  await merged("merge", 2);
  await merged("merge", 1);
  const answer = await since(first, true);
  expect(answer.kind === "pullRequests" && answer.pullRequests.map((it) => it.folders)).toEqual([undefined, ["app"]]);
});
