import type { Octokit } from "@octokit/rest";
import { afterEach, beforeEach, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted } from "../../test/modules/github/destination-under-test.ts";
import { onlyGitHub } from "../../test/modules/github/host-of.ts";
import { landingsIn, pathsOf } from "../../test/support/samples/landings-text.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { GitReader } from "./git-reader.ts";
import { noCache } from "./shared/commit-by-commit.ts";
import { RangeReader, type RangeReaderOptions } from "./range-reader.ts";

let github: GitHubUnderTest;
let reader: GitReader;
let clock: VirtualClock;
let commits: string[];
beforeEach(async () => {
  github = await gitHubUnderTest();
  clock = new VirtualClock(github.world.now());
  reader = readerWith(github.octokit());
  commits = [];
  for (const name of ["a", "b", "c"]) commits.push(await github.shop.git.commit({ [name]: name }));
});
afterEach(() => github.close());

function readerWith(octokit: Octokit): GitReader {
  const clients = { forRepository: async () => octokit, botLogin: async () => "ada" };
  return new GitReader({ getHost: onlyGitHub(async () => clients), clock });
}

const diffOf = (index: number) => ({ path: `/repos/acme/shop/commits/${commits[index]}` });
const requestsFor = (index: number) => github.world.requests.filter((it) => it.path === diffOf(index).path).length;

/** The results of the same query, 15 s apart, each as its kind or as the landings' files. */
async function answers(count: number): Promise<readonly string[]> {
  const found: string[] = [];
  while (found.length < count) {
    const answer = await reader.pullRequests({ repository, base: github.first, head: commits[2]!, branch: "main" }, neverAborted);
    const files = answer.kind === "pullRequests" ? landingsIn(answer).map((it) => pathsOf(it)?.join() ?? "?") : [answer.kind];
    found.push(files.join(" "));
    clock.moveTo(clock.now() + 15_000);
  }
  return found;
}

test("after failing for 30 s a diff is unreadable, and so are those before it", async () => {
  github.world.fault({ kind: "serverError", status: 502, match: diffOf(1) });
  expect(await answers(3)).toEqual(["unavailable", "unavailable", "? ? c"]);
  expect([0, 1, 2].map(requestsFor)).toEqual([0, 3, 1]);
});

test("an outage that begins after the range was read makes no diff unreadable, however long it lasts", async () => {
  github.world.fault({ kind: "serverError", status: 502, match: diffOf(2), times: 1 });
  expect(await answers(1)).toEqual(["unavailable"]);
  github.world.fault({ kind: "serverError", status: 503 });
  expect(await answers(5)).toEqual(Array<string>(5).fill("unavailable"));
  github.world.faults.clear();
  expect(await answers(1)).toEqual(["a b c"]);
});

test("the failures of different diffs do not add up", async () => {
  for (const index of [0, 1, 2]) github.world.fault({ kind: "serverError", status: 502, match: diffOf(index), times: 1 });
  expect(await answers(4)).toEqual(["unavailable", "unavailable", "unavailable", "a b c"]);
});

test("a query waits for every rate limit to end, and resumes where it stopped", async () => {
  github.world.fault({ kind: "secondaryLimit", retryAfterSeconds: 60, match: diffOf(1), times: 4 });
  expect(await answers(6)).toEqual([...Array<string>(4).fill("unavailable"), "a b c", "a b c"]);
  expect([0, 1, 2].map(requestsFor)).toEqual([1, 5, 1]);
});

test("a rejected diff does not block the landings", async () => {
  const octokit = github.octokit();
  octokit.hook.before("request", ({ url }) => {
    if (url.endsWith("/commits/{ref}")) throw Object.assign(new Error("Forbidden"), { status: 403, response: { headers: {} } });
  });
  reader = readerWith(octokit);
  expect(await answers(3)).toEqual(["noRepository", "noRepository", "? ? ?"]);
});

test("of over 300 commits, the older ones are not requested, and are unreadable", async () => {
  const shas = Array.from({ length: 302 }, (_, index) => String(index));
  const asked: string[] = [];
  const git = { diff: async (sha: string) => (asked.push(sha), []) };
  const files = await new RangeReader({ git, cached: noCache } as unknown as RangeReaderOptions).readFiles(shas);
  expect(asked.toReversed()).toEqual(shas.slice(2));
  expect(files).toEqual([null, null, ...Array.from({ length: 300 }, () => [])]);
});

test.each([
  ["the page with the diff", (page: unknown) => page === 1],
  ["every comparison", () => true],
])("a range is found by its parents if %s keeps failing", async (_, fails) => {
  const octokit = github.octokit();
  octokit.hook.before("request", ({ url, page }) => {
    const error = Object.assign(new Error("Sorry, this diff is taking too long"), { status: 422, response: { headers: {} } });
    if (url.includes("/compare/") && fails(page)) throw error;
  });
  reader = readerWith(octokit);
  expect((await answers(3)).at(-1)).toBe("a b c");
  // The older commit of a rollback adds no landings, although the walk from it never reaches the base.
  for (let tries = 0; tries < 3; tries += 1) {
    const back = await reader.pullRequests({ repository, base: commits[2]!, head: commits[0]!, branch: "main" }, neverAborted);
    expect(back.kind === "pullRequests" ? back.landings : []).toEqual([]);
  }
});
