import { Octokit } from "@octokit/rest";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { gitHubUnderTest, shopParameters, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { followRenames, renameCachedMs } from "./follow-renames.ts";
import { silentOctokitLog } from "./new-octokit.ts";

let github: GitHubUnderTest;
let clock: VirtualClock;
beforeEach(async () => {
  github = await gitHubUnderTest();
  clock = new VirtualClock(0);
});
afterEach(async () => github.close());

function client(fetch: typeof globalThis.fetch = globalThis.fetch): Octokit {
  const request = { fetch: followRenames({ fetch, clock }) };
  return new Octokit({ auth: "ada-token", baseUrl: github.url, request, log: silentOctokitLog });
}
const status = () => ({ ...shopParameters, sha: github.first, state: "success" }) as const;
const paths = () => github.world.requests.map(({ method, path }) => `${method} ${path.replace(/(?<=repositories\/)\d+/, "ID")}`);

test.each([200, 203])("a web page with the status %i does not count as a successful write", async (code) => {
  const page = async () => new Response("<html>Sign in</html>", { status: code, headers: { "content-type": "text/html" } });
  await expect(client(page).rest.repos.createCommitStatus(status())).rejects.toMatchObject({
    status: 421,
    message: expect.stringContaining("no login page") as string,
  });
});

describe("a renamed repository", () => {
  test("is resolved once, and then addressed by its id", async () => {
    github.world.renameRepository("acme/shop", "acme/store");
    const octokit = client();
    await octokit.rest.repos.listCommitStatusesForRef({ ...shopParameters, ref: github.first, per_page: 5 });
    await octokit.rest.repos.createCommitStatus(status());
    expect(paths()).toEqual([
      `GET /repos/acme/shop/commits/${github.first}/statuses`,
      `GET /repositories/ID/commits/${github.first}/statuses`,
      `POST /repositories/ID/statuses/${github.first}`,
    ]);
    expect(github.world.statuses("acme/store", github.first)).toHaveLength(1);
    expect(github.world.requests[1]?.query).toContain("per_page=5");
  });

  test("is also followed on a GHES, under its base path", async () => {
    github.world.renameRepository("acme/shop", "acme/store");
    const request = { fetch: followRenames({ fetch: globalThis.fetch, clock }) };
    const octokit = new Octokit({ auth: "ada-token", baseUrl: `${github.url}/api/v3`, request, log: silentOctokitLog });
    await octokit.rest.repos.createCommitStatus(status());
    expect(github.world.statuses("acme/store", github.first)).toHaveLength(1);
  });

  test("is looked up again after an hour, because another repository may have the old name", async () => {
    github.world.renameRepository("acme/shop", "acme/store");
    const octokit = client();
    await octokit.rest.repos.get(shopParameters);
    const other = await github.world.createRepository("acme/shop");
    clock.moveTo(renameCachedMs);
    expect((await octokit.rest.repos.get(shopParameters)).data.id).toBe(other.id);
  });

  test("is looked up again if the repository with its id was deleted", async () => {
    github.world.renameRepository("acme/shop", "acme/store");
    const octokit = client();
    await octokit.rest.repos.get(shopParameters);
    await github.world.deleteRepository("acme/store");
    const other = await github.world.createRepository("acme/shop");
    await expect(octokit.rest.repos.get(shopParameters)).rejects.toMatchObject({ status: 404 });
    expect((await octokit.rest.repos.get(shopParameters)).data.id).toBe(other.id);
  });
});

test.each([
  [301, ["/repos/acme/shop", "/repositories/1", "/repositories/1"]],
  [302, ["/repos/acme/shop", "/repositories/1", "/repos/acme/shop", "/repositories/1"]],
  [307, ["/repos/acme/shop", "/repositories/1", "/repos/acme/shop", "/repositories/1"]],
])("a %i is followed, and only a permanent redirect is cached", async (status, expected) => {
  const asked: string[] = [];
  const octokit = client(async (url) => {
    const { pathname } = new URL(url instanceof Request ? url.url : url);
    asked.push(pathname);
    const isOld = pathname.startsWith("/repos/");
    return isOld
      ? new Response(null, { status, headers: { location: `${github.url}/repositories/1` } })
      : Response.json({ id: 1 });
  });
  await octokit.rest.repos.get(shopParameters);
  await octokit.rest.repos.get(shopParameters);
  expect(asked).toEqual(expected);
});

describe("no other redirect is followed", () => {
  test.each([
    ["to another host", "https://evil.example.com/repositories/1"],
    ["to another scheme", "ftp://api.github.com/repositories/1"],
    ["to another path", "/repos/acme/other"],
    ["to a malformed repository id", "/repositories/1x/y"],
    ["without a Location header", ""],
  ])("%s", async (_, location) => {
    const asked: string[] = [];
    const redirecting = async (url: string | URL | Request) => {
      asked.push(url as string);
      return new Response(null, { status: 307, headers: location === "" ? {} : { location } });
    };
    const octokit = client(redirecting);
    await expect(octokit.rest.repos.createCommitStatus(status())).rejects.toMatchObject({ status: 421 });
    expect(asked).toHaveLength(1);
  });

  test("a second redirect in a row", async () => {
    let asked = 0;
    const location = `${github.url}/repositories/1`;
    const octokit = client(async () => {
      asked += 1;
      return new Response(null, { status: 301, headers: { location } });
    });
    await expect(octokit.rest.repos.get(shopParameters)).rejects.toMatchObject({ status: 421 });
    expect(asked).toBe(2);
  });

  test("for a request that is not about a repository", async () => {
    const octokit = client(async () => new Response(null, { status: 302, headers: { location: "https://evil.example.com/" } }));
    await expect(octokit.rest.users.getAuthenticated()).rejects.toMatchObject({ status: 421 });
  });
});
