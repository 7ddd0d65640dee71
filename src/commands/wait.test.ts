import { Readable, Writable } from "node:stream";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type GitHubUnderTest, gitHubUnderTest, testStartMs } from "../../simulator/faces/github-api-under-test.ts";
import type { Clock } from "../clock/clock.ts";
import { wait } from "./wait.ts";
import { type Followed, followStatus } from "./wait/follow-status.ts";
import { StatusReader } from "./wait/status-reader.ts";
import { waitingHost } from "./wait/waiting-host.ts";

const context = "fleet/fleet-default/shop";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(() => github.close());

function post(
  state: "pending" | "success" | "failure" | "error",
  description: string,
  { name = context, sha = github.first } = {},
): void {
  const writer = { account: github.world.account("signalman-bot"), appId: null };
  github.shop.postStatus(sha, { state, description, context: name, targetUrl: null }, writer);
}

describe("what happens while it waits", () => {
  /** A clock that jumps to the next look; what the story says for a second happens before that look. */
  async function followed(story: Readonly<Record<number, () => void>>, timeoutMs = 120_000) {
    let nowMs = testStartMs;
    const events = Object.entries(story).map(([second, happens]) => ({ atMs: testStartMs + Number(second) * 1_000, happens }));
    const clock: Clock = {
      now: () => nowMs,
      wakeAt(atMs, wake) {
        for (const event of events.splice(0, events.filter((it) => it.atMs <= atMs).length)) event.happens();
        github.advance(atMs - nowMs);
        nowMs = atMs;
        const timer = setImmediate(wake);
        return () => clearImmediate(timer);
      },
    };
    const place = { owner: "acme", repository: "shop", commit: github.first, context, branch: "" };
    const settings = {
      gitHost: "github",
      gitHubApiUrl: github.url,
      gitHubToken: "ada-token",
      gheHost: "",
      gitHostUrl: "",
      gitHostToken: "",
    } as const;
    const reader = new StatusReader(
      waitingHost({ ...settings, repository: { owner: place.owner, name: place.repository } }, fetch),
      place,
    );
    const said: string[] = [];
    const look = (now: number, signal: AbortSignal) => reader.look(now, signal);
    const onText = (text: string) => void said.push(text);
    const following = { place, timeoutMs, clock, look, onStatus: onText, onRemark: onText };
    const outcome: Followed = await followStatus(following, new AbortController().signal);
    return { ...outcome, said, tookS: (nowMs - testStartMs) / 1_000 };
  }

  test("each change is printed once, and success ends the wait", async () => {
    const outcome = await followed({
      15: () => post("pending", "Waiting for Fleet to apply this commit"),
      50: () => post("pending", "1/2 clusters ready, 1 updating"),
      70: () => post("success", "Deployed with 1d0c3e2 to 2/2 clusters"),
    });
    expect(outcome).toEqual({
      kind: "deployed",
      reason: "",
      said: [
        `${github.first.slice(0, 7)} has no status "${context}" yet.`,
        "pending  Waiting for Fleet to apply this commit",
        "pending  1/2 clusters ready, 1 updating",
        "success  Deployed with 1d0c3e2 to 2/2 clusters",
      ],
      tookS: 70,
    });
  });

  test("what is unchanged costs nothing of GitHub's hourly limit", async () => {
    post("pending", "Waiting for Fleet to apply this commit");
    const before = github.world.rateLimits.state("user ada", "core").remaining;
    await followed({}, 600_000);
    expect(github.world.requests.map((it) => it.status)).toEqual([200, ...Array.from({ length: 60 }, () => 304)]);
    expect(github.world.rateLimits.state("user ada", "core").remaining).toBe(before - 1);
  });

  test("neither does the search for a newer commit", async () => {
    await github.shop.git.commit({ "fleet.yaml": "two" });
    await followed({});
    // Once each: two commits' statuses, the repository, the branch's head, its relation, its range and their pull requests.
    expect(github.world.requests.filter((it) => it.status !== 304)).toHaveLength(7);
  });

  test("outages and rate limits are retried, with no request before Retry-After", async () => {
    post("pending", "Waiting for Fleet to apply this commit");
    const outcome = await followed({
      10: () => github.world.fault({ kind: "serverError", status: 503, times: 2 }),
      30: () => github.world.fault({ kind: "secondaryLimit", retryAfterSeconds: 45, times: 1 }),
      60: () => post("success", "Deployed to 2/2 clusters"),
    });
    expect(outcome).toMatchObject({ kind: "deployed", tookS: 75 });
    expect(outcome.said).toEqual([
      "pending  Waiting for Fleet to apply this commit",
      "the request failed, retrying: GitHub 503: an HTML page instead of an API response",
      expect.stringContaining("secondary rate limit"),
      "success  Deployed to 2/2 clusters",
    ]);
    expect(github.world.requests.map((it) => (it.atMs - testStartMs) / 1_000)).toEqual([0, 10, 20, 30, 75]);
  });

  test("a rate limit that lasts beyond the timeout ends the wait", async () => {
    github.world.fault({ kind: "secondaryLimit", retryAfterSeconds: 600, times: 1 });
    expect(await followed({})).toMatchObject({ kind: "timeUp", tookS: 0 });
  });

  test("a commit that was just pushed may be unknown at first", async () => {
    github.shop.hideCommit(github.first);
    const outcome = await followed({
      15: () => github.shop.revealCommit(github.first),
      25: () => post("failure", "Rolled back to 1d0c3e2 on 2/2 clusters"),
    });
    expect(outcome).toMatchObject({ kind: "failed", tookS: 30 });
  });

  test("a commit that stays unknown ends it", async () => {
    github.shop.hideCommit(github.first);
    const reason = `GitHub cannot find commit ${github.first} in acme/shop. Was it pushed there?`;
    expect(await followed({})).toMatchObject({ kind: "refused", reason, tookS: 30 });
  });

  test("a timeout names the missing context and the existing ones", async () => {
    post("success", "Deployed to 2/2 clusters", { name: "fleet/fleet-default/shop2" });
    const { kind, reason, tookS } = await followed({});
    expect({ kind, tookS }).toEqual({ kind: "timeUp", tookS: 120 });
    expect(reason).toBe(
      `not deployed within 2m. ${github.first.slice(0, 7)} has no status "${context}" yet. Did you mean "fleet/fleet-default/shop2"? ` +
        "It has fleet/fleet-default/shop2. The context is fleet/NAMESPACE/GITREPO, unless the Notification sets another one. " +
        "With unchanged: skip, a commit that does not change the GitRepo gets no status",
    );
  });
});

describe("the command", () => {
  async function called(flags: Readonly<Record<string, string>>, env: Readonly<Record<string, string>> = {}) {
    const outputs = { stdout: "", stderr: "" };
    const collect = (name: keyof typeof outputs) =>
      new Writable({
        write(chunk, _, done) {
          outputs[name] += String(chunk);
          done();
        },
      });
    const given = { repository: "acme/shop", commit: github.first, context, timeout: "1s", ...flags };
    const exitCode = await wait({
      args: Object.entries(given).map(([name, value]) => `--${name}=${value}`),
      env: { GITHUB_API_URL: github.url, GITHUB_TOKEN: "ada-token", ...env },
      stdin: Readable.from([]),
      stdout: collect("stdout"),
      stderr: collect("stderr"),
    });
    return { exitCode, ...outputs };
  }

  test("exit code 0 where it runs, 1 where it failed, 3 where the time is up", async () => {
    post("pending", "1/2 clusters ready");
    expect(await called({})).toEqual({
      exitCode: 3,
      stdout: "pending  1/2 clusters ready\n",
      stderr: "signalman wait: not deployed within 1s. The status still says: pending  1/2 clusters ready\n",
    });
    post("failure", "1/2 clusters failed: berlin");
    expect(await called({})).toEqual({ exitCode: 1, stdout: "failure  1/2 clusters failed: berlin\n", stderr: "" });
    post("success", "Deployed to 2/2 clusters");
    const upperCase = { commit: github.first.toUpperCase(), context: context.toUpperCase() };
    expect(await called(upperCase)).toEqual({ exitCode: 0, stdout: "success  Deployed to 2/2 clusters\n", stderr: "" });
  });

  const push = (message: string, branch = "main") => github.shop.git.commit({ [branch]: message }, { message, branch });
  const revert = (sha: string) => push(`Revert\n\nThis reverts commit ${sha}.`);
  const deploy = (sha: string) => post("success", "Deployed to 2/2 clusters", { sha });

  test("a commit that Fleet skipped shares the outcome of the commits that contain it", async () => {
    await push("skipped too");
    const sha = await push("seen");
    post("failure", "1/2 clusters failed", { sha });
    expect(await called({})).toMatchObject({ exitCode: 1 });
    const fix = await push("fix");
    deploy(fix);
    const stdout = `success  ${fix.slice(0, 7)}, which contains this commit: Deployed to 2/2 clusters\n`;
    expect(await called({}, { GITHUB_REF_NAME: "12/merge" })).toEqual({ exitCode: 0, stdout, stderr: "" });
    post("failure", "Rolled back to 1d0c3e2 on 2/2 clusters", { sha: fix });
    expect(await called({})).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Rolled back") as unknown });
  });

  test("a skipped commit does not pass a gate by its successor", async () => {
    const sha = await push("fix");
    post("success", "Healthy for 1h30m on 2/2 clusters", { sha });
    expect(await called({ commit: sha })).toMatchObject({ exitCode: 0 });
    expect(await called({})).toMatchObject({
      exitCode: 1,
      stdout: `error    Only the newer ${sha.slice(0, 7)} passed this gate\n`,
    });
  });

  test("a skipped commit that was reverted is not deployed, until the revert of the revert is", async () => {
    const undoing = await revert(github.first);
    deploy(undoing);
    expect(await called({})).toMatchObject({ exitCode: 1, stdout: `failure  Reverted by ${undoing.slice(0, 7)}\n` });
    const redoing = await revert(undoing);
    post("failure", "1/2 clusters failed", { sha: redoing });
    expect(await called({})).toMatchObject({ exitCode: 1 });
    deploy(redoing);
    expect(await called({})).toMatchObject({ exitCode: 0 });
  });

  test("a commit of a side branch is deployed only with its merge, and not after the merge is reverted", async () => {
    await github.shop.history.setBranch("side", github.first);
    const commit = await push("change", "side");
    deploy(await push("without it"));
    expect(await called({ commit })).toMatchObject({ exitCode: 3, stderr: expect.stringContaining("--branch") as unknown });
    const merge = await github.shop.git.merge("side");
    post("failure", "1/2 clusters failed", { sha: merge });
    expect(await called({ commit })).toMatchObject({ exitCode: 1 });
    deploy(await revert(merge));
    expect(await called({ commit })).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Reverted") as unknown });
    deploy(await push("more", "side"));
    expect(await called({ commit, branch: "side" })).toMatchObject({ exitCode: 0 });
  });

  test("wrong usage gives exit code 2 and a remedy, without calling GitHub", async () => {
    const short =
      'is not a full SHA of 40 characters. Use "git rev-parse" to resolve a branch, a tag or a short SHA. [InvalidSetting]';
    const url = await called({ repository: "https://github.com/acme/shop.git" });
    expect(url).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("is not OWNER/NAME, here acme/shop.") as unknown });
    expect(await called({ commit: "4f2a91c" })).toMatchObject({
      exitCode: 2,
      stderr: `signalman wait: --commit "4f2a91c" ${short}\n`,
    });
    expect(await called({ commit: "main" })).toMatchObject({ exitCode: 2, stderr: `signalman wait: --commit "main" ${short}\n` });
    expect((await called({}, { GITHUB_TOKEN: "" })).stderr).toContain("GITHUB_TOKEN is not set. In a workflow");
    expect(github.world.requests).toEqual([]);
  });

  test("GitHub's refusals have exit code 2 and name the remedy", async () => {
    expect((await called({ repository: "acme/shpo" })).stderr).toContain("GitHub has no repository acme/shpo");
    expect((await called({}, { GITHUB_TOKEN: "old" })).stderr).toContain("GitHub rejected the token (401)");

    const vault = await github.world.createRepository("acme/vault", { private: true });
    const commit = await vault.git.commit({ "fleet.yaml": "one" }, { message: "Begin" });
    const { id } = github.world.install("acme", { contents: "read", metadata: "read" });
    const { token } = github.world.installations.createToken(id);
    expect(await called({ repository: "acme/vault", commit }, { GITHUB_TOKEN: token })).toEqual({
      exitCode: 2,
      stdout: "",
      stderr:
        'signalman wait: The token may not read commit statuses (403). In a workflow give the job "permissions: { statuses: read }"; a fine-grained token ' +
        "needs Commit statuses (read)\n",
    });
  });
});
