import nock from "nock";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { TokenClients } from "./token-clients.ts";

beforeEach(() => nock.disableNetConnect());
afterEach(() => {
  nock.cleanAll();
  nock.restore();
  nock.activate();
});

const clients = (baseUrl = "https://api.github.com") => new TokenClients({ token: "t0ken", baseUrl, fetch: globalThis.fetch });
const repository = (host: string) => ({ host, owner: "acme", name: "shop" });
const viewer = { data: { viewer: { login: "signalman-user" } } };

describe("which API a repository's host has", () => {
  test.each([
    ["github.com", "https://api.github.com", "https://api.github.com", "", "/graphql"],
    ["ghe.acme.test", "https://ghe.acme.test/api/v3", "https://ghe.acme.test", "/api/v3", "/api/graphql"],
    ["acme.ghe.com", "https://api.acme.ghe.com", "https://api.acme.ghe.com", "", "/graphql"],
  ])("%s with the base %j: REST at %s%s, GraphQL at %s", async (host, baseUrl, origin, rest, graphql) => {
    const scope = nock(origin, { reqheaders: { authorization: "token t0ken", "x-github-api-version": "2022-11-28" } });
    scope.get(`${rest}/repos/acme/shop`).reply(200, { id: 1 });
    scope.post(graphql).reply(200, viewer);
    const asked = clients(baseUrl);
    const octokit = await asked.forRepository();
    expect((await octokit.rest.repos.get({ owner: "acme", repo: "shop" })).data.id).toBe(1);
    expect(await asked.botLogin(repository(host), signal)).toBe("signalman-user");
    expect(nock.pendingMocks()).toEqual([]);
  });
});

describe("the login of the comments' author", () => {
  test("is requested once for a host", async () => {
    const scope = nock("https://api.github.com").post("/graphql").reply(200, viewer);
    const asked = clients();
    await asked.botLogin(repository("github.com"), signal);
    expect(scope.isDone()).toBe(true);
    expect(await asked.botLogin(repository("github.com"), signal)).toBe("signalman-user");
  });

  test("is requested again after a failed request", async () => {
    nock("https://api.github.com").post("/graphql").reply(502, "").post("/graphql").reply(200, viewer);
    const asked = clients();
    await expect(asked.botLogin(repository("github.com"), signal)).rejects.toMatchObject({ status: 502 });
    expect(await asked.botLogin(repository("github.com"), signal)).toBe("signalman-user");
  });
});
