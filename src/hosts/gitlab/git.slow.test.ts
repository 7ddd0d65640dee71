import { afterEach, beforeEach, expect, test } from "vitest";
import { connectedHosts, simulatedGitLab } from "../../../test/e2e/contract/host-under-test.ts";
import { neverAborted } from "../../../test/modules/github/destination-under-test.ts";
import { landingsIn, pathsOf } from "../../../test/support/samples/landings-text.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { GitReader } from "../git-reader.ts";

let server: Awaited<ReturnType<typeof simulatedGitLab>>;
let hosts: Awaited<ReturnType<typeof connectedHosts>>;
let reader: GitReader;
let first: string;
let files: number;
beforeEach(async () => {
  [server, hosts] = [await simulatedGitLab(), await connectedHosts()];
  reader = new GitReader({ getHost: () => hosts.as(server), clock: systemClock });
  [first, files] = [head(), 0];
});
afterEach(async () => Promise.all([server.close(), hosts.close()]));

const head = () => server.git.head("main")!;
const commit = (options = {}) => server.git.commit({ [`app/${(files += 1)}`]: "" }, options);
const since = (base: string) =>
  reader.pullRequests({ repository: server.repository, base, head: head(), branch: "main" }, neverAborted);

async function merged(method: Parameters<typeof server.project.merge>[1], commits = 1): Promise<string> {
  const branch = `change-${files}`;
  await commit({ branch, parents: [head()] });
  for (let count = 1; count < commits; count += 1) await commit({ branch });
  const number = await server.openPullRequest(branch, "Change");
  if (method === "automatic-rebase") await commit();
  return await server.project.merge(number, method);
}

test("after an automatic rebase, a merge request has the commit that landed, and the files of all its copies", async () => {
  const mergeCommit = await merged("automatic-rebase", 2);
  const pullRequest = { number: 1, mergeCommit };
  expect(landingsIn(await since(""))).toMatchObject([{ pullRequest }]);
  for (const pushes of [0, 9]) {
    for (let count = 0; count < pushes; count += 1) await commit();
    const landing = landingsIn(await since(first))[1]!;
    expect([landing.pullRequest, pathsOf(landing)]).toMatchObject([pullRequest, ["app/1", "app/2"]]);
  }
});

test("a project with merge requests disabled has none", async () => {
  await commit();
  server.project.disabled.add("mergeRequests");
  expect(landingsIn(await since(first))).toMatchObject([{ pullRequest: null }]);
  const open = await reader.openPullRequests({ repository: server.repository, branch: "main" }, neverAborted);
  expect(open).toEqual({ kind: "openPullRequests", pullRequests: [] });
});

test("a long range costs one request for each landing, and none for the commits of its branch", async () => {
  for (let count = 0; count < 3; count += 1) await merged("merge", 4);
  expect(landingsIn(await since(first)).map((it) => it.pullRequest?.number)).toEqual([1, 2, 3]);
  // The project, the commits and the merge requests, and three diffs.
  expect(server.project.requests).toHaveLength(6);
});

test("a query that needs more requests than the rate limit allows resumes where it stopped", async () => {
  for (let count = 0; count < 4; count += 1) await merged("automatic-rebase", 2);
  server.project.limit = { requestsMax: 6, periodMs: 3_600_000 };
  const kinds: string[] = [];
  while (kinds.length < 20 && kinds.at(-1) !== "pullRequests") {
    server.project.startPeriod(Date.now());
    kinds.push((await since(first)).kind);
  }
  expect([kinds[0], kinds.at(-1)]).toEqual(["unavailable", "pullRequests"]);
  const merges = landingsIn(await since(first)).filter((it) => it.pullRequest !== null);
  expect(merges.map((it) => pathsOf(it)?.length)).toEqual([2, 2, 2, 2]);
});
