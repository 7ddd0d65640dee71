import { Octokit } from "@octokit/rest";
import nock from "nock";
import { createServer, type AddressInfo } from "node:net";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { limits } from "../../core/limits.ts";
import { secondaryLimitMs } from "./rate-limit-end.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { toHostOutcome } from "../../destinations/host-outcome.ts";
import { silentOctokitLog } from "./new-octokit.ts";
import { classifyGitHubError } from "./failure.ts";

const now = Date.UTC(2026, 10, 23, 12, 0, 0);
const status = { owner: "acme", repo: "shop", sha: "a".repeat(40), state: "success" } as const;

beforeEach(() => nock.disableNetConnect());
afterEach(() => {
  nock.cleanAll();
  nock.restore();
  nock.activate();
});

async function outcomeOf(request: Promise<unknown>, isWrite: boolean): Promise<SendOutcome> {
  try {
    await request;
  } catch (error) {
    return toHostOutcome(classifyGitHubError(error, now), { isWrite });
  }
  throw new Error("the request succeeded");
}

const octokit = (options: ConstructorParameters<typeof Octokit>[0] = {}) => new Octokit({ log: silentOctokitLog, ...options });
const write = async () => await outcomeOf(octokit().rest.repos.createCommitStatus(status), true);
const read = async () => await outcomeOf(octokit().rest.repos.get({ owner: "acme", repo: "shop" }), false);
const answerWrite = (code: number, body: object | string, headers: Record<string, string> = {}) =>
  nock("https://api.github.com").post(`/repos/acme/shop/statuses/${status.sha}`).reply(code, body, headers);
const answerRead = (code: number, body: object | string, headers: Record<string, string> = {}) =>
  nock("https://api.github.com").get("/repos/acme/shop").reply(code, body, headers);

describe("a rate limit pauses the endpoint until the time that GitHub gives (github-facts §1.7)", () => {
  const resting = (ms: number) => ({ kind: "retry", notBeforeMs: now + ms, endpointUntilMs: now + ms });
  const secondary = { message: "You have exceeded a secondary rate limit." };

  test("primary: until x-ratelimit-reset", async () => {
    const headers = { "x-ratelimit-remaining": "0", "x-ratelimit-reset": String(now / 1_000 + 1_200) };
    answerWrite(403, { message: "API rate limit exceeded for installation ID 7." }, headers);
    expect(await write()).toMatchObject(resting(1_200_000));
  });

  test("secondary: retry-after, else at least a minute", async () => {
    answerWrite(403, secondary, { "retry-after": "30", "x-ratelimit-remaining": "4000" });
    expect(await write()).toMatchObject(resting(30_000));
    answerWrite(403, secondary, { "x-ratelimit-remaining": "4000" });
    expect(await write()).toMatchObject(resting(secondaryLimitMs));
    answerRead(429, "");
    expect(await read()).toMatchObject(resting(secondaryLimitMs));
  });

  test("an abuse error with 403 or 422 counts as a secondary limit", async () => {
    answerWrite(403, { message: "You have triggered an abuse detection mechanism. Please retry your request again later." });
    expect(await write()).toMatchObject(resting(secondaryLimitMs));
    answerWrite(422, { message: "Validation Failed", errors: [{ resource: "IssueComment", code: "abuse", field: "base" }] });
    expect(await write()).toMatchObject(resting(secondaryLimitMs));
    answerWrite(422, { message: "Validation Failed", errors: [{ resource: "Status", code: "custom", field: "description" }] });
    expect(await write()).toMatchObject({ kind: "park", code: "Refused" });
  });

  test("a reset time that is too far ahead or in the past is clamped", async () => {
    const at = (ms: number) => ({ "x-ratelimit-remaining": "0", "x-ratelimit-reset": String(ms / 1_000) });
    answerRead(403, {}, at(now + 1e12));
    expect(await read()).toMatchObject(resting(limits.retryAfterMaxMs));
    answerRead(403, {}, at(now - 60_000));
    expect(await read()).toMatchObject(resting(1_000));
  });

  test("a GraphQL rate limit is recognized despite status 200", async () => {
    const headers = { "x-ratelimit-remaining": "0", "x-ratelimit-reset": String(now / 1_000 + 60) };
    nock("https://api.github.com")
      .post("/graphql")
      .reply(200, { errors: [{ type: "RATE_LIMITED", message: "API rate limit exceeded" }] }, headers);
    expect(await outcomeOf(octokit().graphql("query{viewer{login}}"), false)).toMatchObject(resting(60_000));
  });
});

describe("no response", () => {
  test.each([500, 502, 503, 504])("after a %i the outcome of a write is unknown, and a read is retried", async (code) => {
    const page = "<!DOCTYPE html><html><title>Unicorn!</title></html>";
    answerWrite(code, page);
    const reason = `GitHub ${code}: an HTML page instead of an API response`;
    expect(await write()).toEqual({ kind: "unknown", reason, settledMs: now + limits.unknownOutcomeMs });
    answerRead(code, page);
    expect(await read()).toEqual({ kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0 });
  });

  test("after a dropped connection the outcome of a write is unknown", async () => {
    const server = createServer((socket) => socket.once("data", () => socket.destroy()));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    nock.enableNetConnect("127.0.0.1");
    const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const cut = await outcomeOf(octokit({ baseUrl }).rest.repos.createCommitStatus(status), true);
    expect(cut).toMatchObject({ kind: "unknown", settledMs: now + limits.unknownOutcomeMs });
    await new Promise((resolve) => server.close(resolve));
  });

  test("after a client timeout the outcome is unknown, because GitHub may still process the write", async () => {
    const fetch = () => Promise.reject(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
    const outcome = await outcomeOf(octokit({ request: { fetch } }).rest.repos.createCommitStatus(status), true);
    expect(outcome).toMatchObject({ kind: "unknown", settledMs: now + limits.unknownOutcomeMs });
  });

  test("a connection that was never made: nothing arrived", async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    await new Promise((resolve) => server.close(resolve));
    nock.enableNetConnect("127.0.0.1");
    const refused = octokit({ baseUrl: `http://127.0.0.1:${port}` }).rest.repos.createCommitStatus(status);
    expect(await outcomeOf(refused, true)).toMatchObject({ kind: "retry", endpointUntilMs: 0 });
  });

  test.each(["ENOTFOUND", "CERT_HAS_EXPIRED", "UND_ERR_CONNECT_TIMEOUT"])("%s: nothing arrived", async (code) => {
    const fetch = () => Promise.reject(new TypeError("fetch failed", { cause: Object.assign(new Error(code), { code }) }));
    const outcome = await outcomeOf(octokit({ request: { fetch } }).rest.repos.createCommitStatus(status), true);
    expect(outcome).toMatchObject({ kind: "retry", reason: code });
  });
});

describe("a failure that a retry cannot fix is parked, with the remedy", () => {
  test.each([
    [401, "Bad credentials", "Unauthorized", "Check the GitHub App's private key and ID, or the token"],
    [403, "Resource not accessible by integration", "Refused", "Grant these permissions: statuses=write"],
    [403, "Unable to create comment because issue is locked.", "Refused", "locked"],
    [404, "Not Found", "NotFound", "the repository exists, and that the GitHub App or the token has access to it"],
    [410, "This issue was deleted", "Gone", "deleted"],
    [422, "No commit found for SHA: aaa", "Refused", "No commit found"],
    [400, "Problems parsing JSON", "Refused", "Problems parsing JSON"],
  ])("%i %s", async (code, message, parkCode, remedy) => {
    answerWrite(code, { message }, { "x-accepted-github-permissions": "statuses=write" });
    const outcome = await write();
    expect(outcome).toMatchObject({ kind: "park", code: parkCode });
    expect((outcome as { reason: string }).reason).toContain(remedy);
  });

  test("a locked conversation is not reported as a missing permission", async () => {
    answerWrite(403, { message: "issue is locked" }, { "x-accepted-github-permissions": "pull_requests=write" });
    expect(await write()).toMatchObject({ reason: "GitHub 403: issue is locked" });
  });

  test("a GraphQL FORBIDDEN error is treated like a 403", async () => {
    nock("https://api.github.com")
      .post("/graphql")
      .reply(200, {
        data: { repository: null },
        errors: [{ type: "FORBIDDEN", message: "Resource not accessible by integration" }],
      });
    const outcome = await outcomeOf(octokit().graphql("query{viewer{login}}"), false);
    expect(outcome).toMatchObject({ kind: "park", code: "Refused", reason: expect.stringContaining("app.yml") as string });
  });

  test("without an installation", () => {
    const error = new NotInstalledError("Install it there");
    expect(toHostOutcome(classifyGitHubError(error, now), { isWrite: true })).toEqual({
      kind: "park",
      code: "NotInstalled",
      reason: "Install it there",
    });
  });

  test("a long error message from GitHub is truncated to one line", async () => {
    answerWrite(422, { message: `Bad\n\u0007${"x".repeat(5_000)}` });
    const { reason } = (await write()) as { reason: string };
    expect(reason.length).toBeLessThan(limits.hostReasonMax + 20);
    expect(reason).toMatch(/^GitHub 422: Bad x+…$/);
  });
});
