import { Octokit } from "@octokit/rest";
import nock from "nock";
import { pino } from "pino";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../test/modules/github/destination-under-test.ts";
import { listLandedPullRequests } from "../core/git/landing.ts";
import { limits } from "../core/limits.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import type { GitHubClients } from "./github/clients.ts";
import { NotInstalledError } from "./shared/not-installed-error.ts";
import { GitReader } from "./git-reader.ts";
import { silentOctokitLog } from "./github/new-octokit.ts";
import { onlyGitHub } from "../../test/modules/github/host-of.ts";

let github: GitHubUnderTest;
let warnings: string[] = [];
beforeEach(async () => {
  github = await gitHubUnderTest();
  warnings = [];
});
afterEach(async () => {
  await github.close();
  expect(github.world.violations).toEqual([]);
});

const log = pino({ level: "warn" }, { write: (line: string) => warnings.push(line) });
const clientsOf = (octokit: Octokit): GitHubClients => ({
  forRepository: async () => octokit,
  botLogin: async () => "ada",
});
const hostWith = (octokit: Octokit, clock = new VirtualClock(github.world.now())) =>
  new GitReader({ getHost: onlyGitHub(async () => clientsOf(octokit)), clock, log });
const host = () => hostWith(github.octokit());
const commit = async (name: string) => await github.shop.git.commit({ [name]: name }, { message: name });
const queries = () => github.world.requests.map(({ path, query }) => `${path}${query}`);

describe("the relation between two commits", () => {
  const relation = async (base: string, head: string) => await host().relation({ repository, base, head }, signal);

  test("ahead, behind, same", async () => {
    const second = await commit("two");
    expect(await relation(github.first, second)).toMatchObject({ kind: "relation", relation: "ahead" });
    expect(await relation(second, github.first)).toMatchObject({ kind: "relation", relation: "behind" });
    expect(await relation(second, second)).toMatchObject({ kind: "relation", relation: "same" });
  });

  test("requests no files, and returns the parents from the response", async () => {
    const second = await commit("two");
    const third = await commit("three");
    expect(await relation(second, third)).toMatchObject({ commits: [{ sha: second, parents: [github.first] }, { sha: second }] });
    expect(queries()).toEqual([`/repos/acme/shop/compare/${second}...${third}?per_page=1&page=2`]);
  });

  test("is diverged for two branches, and also if GitHub finds no common ancestor", async () => {
    const second = await commit("two");
    await github.shop.git.createBranch("other", github.first);
    const other = await github.shop.git.commit({ x: "x" }, { branch: "other" });
    expect(await relation(second, other)).toMatchObject({ kind: "relation", relation: "diverged" });
    nock(github.url)
      .get(/compare/)
      .reply(404, { message: `No common ancestor between ${second} and ${other}.` });
    expect(await relation(second, other)).toMatchObject({ kind: "relation", relation: "diverged" });
    nock.cleanAll();
  });

  test("a commit that is not (yet) on GitHub", async () => {
    const second = await commit("two");
    github.shop.hideCommit(second);
    expect(await relation(github.first, second)).toEqual({ kind: "commitNotKnown" });
  });

  test("a missing or inaccessible repository gives noRepository, so nothing waits for it", async () => {
    const elsewhere = { ...repository, name: "nowhere" };
    const [base, head] = ["a".repeat(40), "b".repeat(40)];
    expect(await host().relation({ repository: elsewhere, base, head }, signal)).toMatchObject({ kind: "noRepository" });
    const range = { repository: elsewhere, base: "", head, branch: "main" };
    expect(await host().pullRequests(range, signal)).toMatchObject({ kind: "noRepository" });
  });

  test("a rate limit gives a retry time; a server error and wrong credentials can be retried", async () => {
    github.world.fault({ kind: "primaryLimit", resetInSeconds: 90, times: 1 });
    expect(await relation(github.first, "a".repeat(40))).toMatchObject({
      kind: "unavailable",
      retryAtMs: github.world.now() + 90_000,
    });
    github.world.fault({ kind: "compareTooLong", times: 1 });
    expect(await relation(github.first, "a".repeat(40))).toMatchObject({ kind: "unavailable", retryAtMs: 0 });
    const answer = await hostWith(github.octokit("wrong")).relation({ repository, base: github.first, head: "a" }, signal);
    expect(answer).toMatchObject({
      kind: "unavailable",
      reason: expect.stringContaining("Check the GitHub App's private key") as string,
    });
  });

  test("a truncated response gives unavailable", async () => {
    nock(github.url)
      .get(/compare/)
      .reply(200, '{"status":"ah', { "content-type": "application/json" });
    expect(await relation(github.first, "a".repeat(40))).toMatchObject({ kind: "unavailable" });
    nock.cleanAll();
  });

  test("a missing permission gives noRepository, and is logged once", async () => {
    const { id } = github.world.install("acme/shop", { metadata: "read" });
    const octokit = github.octokit(github.world.installations.createToken(id).token);
    const clock = new VirtualClock(0);
    const asked = hostWith(octokit, clock);
    const question = { repository, base: github.first, head: "a".repeat(40) };
    const kinds: string[] = [];
    for (const ms of [0, 1_000_000]) {
      clock.moveTo(ms);
      kinds.push((await asked.relation(question, signal)).kind);
    }
    expect(kinds).toEqual(["noRepository", "noRepository"]);
    expect(warnings).toHaveLength(1);
    expect(warnings[0]).toContain("Grant the GitHub App the permissions listed in app.yml");
  });

  test("a query that is aborted before or during the request gives unavailable and does not throw", async () => {
    github.world.fault({ kind: "hang", times: 1 });
    const abort = new AbortController();
    const question = { repository, base: github.first, head: github.first };
    const hanging = host().relation(question, abort.signal);
    abort.abort();
    expect(await hanging).toMatchObject({ kind: "unavailable", retryAtMs: 0 });
    expect(await host().relation(question, abort.signal)).toMatchObject({ kind: "unavailable" });
    expect(await host().branchHead({ repository, branch: "main" }, abort.signal)).toMatchObject({ kind: "unavailable" });
    expect(await host().pullRequests({ ...question, branch: "" }, abort.signal)).toMatchObject({ kind: "unavailable" });
  });

  test("an App that is not installed gives noRepository", async () => {
    const clients = { ...clientsOf(github.octokit()), forRepository: () => Promise.reject(new NotInstalledError("Install it")) };
    const asked = new GitReader({ getHost: onlyGitHub(async () => clients), clock: new VirtualClock(0) });
    const answer = await asked.relation({ repository, base: "a", head: "b" }, signal);
    expect(answer).toEqual({ kind: "noRepository", reason: "Install it" });
  });
});

describe("the head of a branch", () => {
  test("is returned, with a 304 that uses no rate limit while it is unchanged", async () => {
    const asked = host();
    const question = { repository, branch: "main" };
    expect(await asked.branchHead(question, signal)).toEqual({ kind: "head", sha: github.first });
    expect(await asked.branchHead(question, signal)).toEqual({ kind: "head", sha: github.first });
    expect(github.world.requests.map((it) => it.status)).toEqual([200, 304]);
    const second = await commit("two");
    expect(await asked.branchHead(question, signal)).toEqual({ kind: "head", sha: second });
  });

  test("is not taken from another server that returned the same ETag", async () => {
    const route = "GET /repos/{owner}/{repo}/commits/{ref}";
    const asking = { owner: "acme", repo: "shop", ref: "heads/main", headers: { accept: "application/vnd.github.sha" } };
    const { etag = "" } = (await github.octokit().request(route, asking)).headers;
    const other = new Octokit({ request: { fetch: async () => new Response("f".repeat(40), { headers: { etag } }) } });
    const getHost = onlyGitHub(async (account) => clientsOf(account === null ? github.octokit() : other));
    const asked = new GitReader({ getHost, clock: new VirtualClock(0) });
    const token = { namespace: "team-a", name: "git", key: "token" };
    const accounts = [{ apiUrl: "https://tenant.example.com/api/v3", credentials: { kind: "token", token } }] as const;
    expect(await asked.branchHead({ repository, branch: "main", accounts }, signal)).toMatchObject({ sha: "f".repeat(40) });
    expect(await asked.branchHead({ repository, branch: "main" }, signal)).toMatchObject({ sha: github.first });
  });

  test("is found for a name with a slash; an empty name means master, as in Fleet", async () => {
    await github.shop.git.createBranch("release/1.0", github.first);
    expect(await host().branchHead({ repository, branch: "release/1.0" }, signal)).toMatchObject({ sha: github.first });
    expect(await host().branchHead({ repository, branch: "" }, signal)).toEqual({ kind: "commitNotKnown" });
    expect(queries().at(-1)).toContain("heads%2Fmaster");
  });
});

describe("the pull requests of a range of commits", () => {
  const merged = async (method: "merge" | "squash" | "rebase", base?: string) => {
    const title = `${method} ${github.shop.pullRequests().length}`;
    const { number } = await github.shop.openPullRequest({ title, ...(base === undefined ? {} : { base }) }, { [title]: "x" });
    return await github.shop.mergePullRequest(number, method);
  };
  const inRange = async (base: string, head: string, branch = "main") => {
    const answer = await host().pullRequests({ repository, base, head, branch }, signal);
    if (answer.kind !== "pullRequests") throw new Error(answer.kind);
    return { ...answer, pullRequests: listLandedPullRequests(answer.landings) };
  };

  test("include merged, squashed and rebased ones, oldest first and once each, with the commits' parents", async () => {
    const pullRequests = [];
    for (const method of ["merge", "squash", "rebase"] as const) {
      github.advance(60_000);
      pullRequests.push(await merged(method));
    }
    const head = pullRequests[2]?.mergeCommitSha ?? "";
    const answer = await inRange(github.first, head);
    expect(answer.pullRequests.map((it) => [it.number, it.mergeCommit, it.headSha])).toEqual(
      pullRequests.map((it) => [it.number, it.mergeCommitSha, it.headSha]),
    );
    expect(answer.commits.length).toBeGreaterThanOrEqual(4);
    expect(answer.commits.every((it) => it.parents.length > 0)).toBe(true);
  });

  test("exclude open pull requests and those merged into another branch", async () => {
    await github.shop.git.createBranch("release", github.first);
    const toRelease = await merged("merge", "release");
    await github.shop.openPullRequest({ title: "Open" }, { open: "x" });
    const answer = await inRange(github.first, toRelease.headSha, "main");
    expect(answer.pullRequests).toEqual([]);
  });

  test("are those of the head commit alone if there is no base", async () => {
    const one = await merged("squash");
    const two = await merged("squash");
    expect((await inRange("", two.mergeCommitSha ?? "")).pullRequests.map((it) => it.number)).toEqual([two.number]);
    expect(one.number).not.toBe(two.number);
  });

  test("commits are requested in batches of fifty, in one GraphQL query each", async () => {
    const shas = Array.from({ length: 60 }, (_, index) => index.toString(16).padStart(40, "0"));
    const asked: number[] = [];
    nock("https://api.github.com")
      .get(/compare/)
      .query(true)
      .reply(200, { total_commits: 60, commits: shas.map((sha) => ({ sha, parents: [], commit: { message: "" } })) })
      .post("/graphql", (body: { query: string }) => asked.push(body.query.split("object(").length - 1) > 0)
      .times(2)
      .reply(200, { data: { repository: { nameWithOwner: "acme/shop" } } });
    const octokit = new Octokit({ log: silentOctokitLog });
    await hostWith(octokit).pullRequests({ repository, base: "a".repeat(40), head: "b".repeat(40), branch: "main" }, signal);
    expect(asked).toEqual([50, 10]);
    expect(nock.isDone()).toBe(true);
  });

  test("are read from the newest pages if the range exceeds the limit", async () => {
    const base = "b".repeat(40);
    const head = "c".repeat(40);
    const pages: number[] = [];
    nock("https://api.github.com")
      .get(`/repos/acme/shop/compare/${base}...${head}`)
      .query((query) => pages.push(Number(query["page"])) > 0)
      .times(11)
      .reply(200, () => ({ total_commits: 2_345, commits: [{ sha: head, parents: [], commit: { message: "" } }] }))
      .post("/graphql")
      .reply(200, { data: { repository: { nameWithOwner: "acme/shop" } } });
    const octokit = new Octokit({ log: silentOctokitLog });
    expect(await hostWith(octokit).pullRequests({ repository, base, head, branch: "main" }, signal)).toMatchObject({
      landings: [],
    });
    expect(pages).toEqual([1, ...Array.from({ length: limits.rangeCommitsMax / 100 }, (_, index) => 15 + index)]);
    expect(nock.isDone()).toBe(true);
  });

  test("are found at the third try if GitHub cannot compare the range", async () => {
    const { mergeCommitSha, number } = await merged("squash");
    github.world.fault({
      kind: "compareTooLong",
      match: { path: `/repos/acme/shop/compare/${github.first}...${mergeCommitSha}` },
    });
    const asked = hostWith(github.octokit());
    const ask = () => asked.pullRequests({ repository, base: github.first, head: mergeCommitSha ?? "", branch: "main" }, signal);
    expect([await ask(), await ask(), await ask()].at(-1)).toMatchObject({ landings: [{ pullRequest: { number } }] });
  });

  test("a missing permission gives noRepository, so nothing waits", async () => {
    const { id } = github.world.install("acme/shop", { metadata: "read", contents: "read" });
    const octokit = github.octokit(github.world.installations.createToken(id).token);
    const { mergeCommitSha } = await merged("squash");
    const clock = new VirtualClock(0);
    const asked = hostWith(octokit, clock);
    const question = { repository, base: "", head: mergeCommitSha ?? "", branch: "main" };
    await asked.pullRequests(question, signal);
    clock.moveTo(5_000);
    const answer = await asked.pullRequests(question, signal);
    expect(answer).toMatchObject({ kind: "noRepository", reason: expect.stringContaining("not accessible") as string });
  });

  test("a GraphQL rate limit with status 200 gives a retry time", async () => {
    github.world.fault({ kind: "primaryLimit", resetInSeconds: 60, match: { path: "/graphql" }, times: 1 });
    const answer = await host().pullRequests({ repository, base: "", head: github.first, branch: "main" }, signal);
    expect(answer).toMatchObject({ kind: "unavailable", retryAtMs: github.world.now() + 60_000 });
  });

  test("are found on a GHES too, whose GraphQL is at /api/graphql", async () => {
    const { mergeCommitSha } = await merged("squash");
    const octokit = new Octokit({ auth: "ada-token", baseUrl: `${github.url}/api/v3`, log: silentOctokitLog });
    const answer = await hostWith(octokit).pullRequests(
      { repository, base: "", head: mergeCommitSha ?? "", branch: "main" },
      signal,
    );
    expect(answer).toMatchObject({ landings: [{ pullRequest: { mergeCommit: mergeCommitSha } }] });
  });

  test("a base that GitHub does not have gives commitNotKnown, so the query is eventually abandoned", async () => {
    const answer = await host().pullRequests({ repository, base: "d".repeat(40), head: github.first, branch: "main" }, signal);
    expect(answer).toEqual({ kind: "commitNotKnown" });
  });
});
