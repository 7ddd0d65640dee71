import { describe, expect, test } from "vitest";
import { testStartMs } from "../../simulator/faces/github-api-under-test.ts";
import { called, context, github, post, useGitHub } from "../../test/modules/github/wait-under-test.ts";
import type { Clock } from "../clock/clock.ts";
import { type WaitResult, followStatus } from "./wait/follow-status.ts";
import { StatusReader } from "./wait/status-reader.ts";
import { createWaitHost } from "./wait/wait-host.ts";

useGitHub();

describe("what happens while it waits", () => {
  /** A clock that jumps to the next poll. The events scheduled for a second happen before that poll. */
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
    const statusRef = { owner: "acme", repository: "shop", commit: github.first, context, branch: "" };
    const settings = {
      gitHost: "github",
      gitHubApiUrl: github.url,
      gitHubToken: "ada-token",
      gheHost: "",
      gitHostUrl: "",
      gitHostToken: "",
    } as const;
    const reader = new StatusReader(
      createWaitHost({ ...settings, repository: { owner: statusRef.owner, name: statusRef.repository } }, fetch),
      statusRef,
    );
    const said: string[] = [];
    const poll = (now: number, signal: AbortSignal) => reader.poll(now, signal);
    const onText = (text: string) => void said.push(text);
    const following = { statusRef, timeoutMs, clock, poll, onStatus: onText, onNote: onText };
    const outcome: WaitResult = await followStatus(following, new AbortController().signal);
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

  test("unchanged responses do not count against GitHub's hourly limit", async () => {
    post("pending", "Waiting for Fleet to apply this commit");
    const before = github.world.rateLimits.state("user ada", "core").remaining;
    await followed({}, 600_000);
    expect(github.world.requests.map((it) => it.status)).toEqual([200, ...Array.from({ length: 60 }, () => 304)]);
    expect(github.world.rateLimits.state("user ada", "core").remaining).toBe(before - 1);
  });

  test("nor does the search for a newer commit", async () => {
    await github.shop.git.commit({ "values.yaml": "two" });
    await followed({});
    // Once each: two commits' statuses, the repository, the branch's head, its relation, its range, a pull request, two diffs.
    expect(github.world.requests.filter((it) => it.status !== 304)).toHaveLength(9);
  });

  test("each diff is requested once, although the branch moves and a request fails", async () => {
    const commits = [github.first];
    for (const name of ["two", "three"]) commits.push(await github.shop.git.commit({ [name]: name }));
    const [, second = "", third = ""] = commits;
    await github.shop.history.setBranch("main", second);
    github.world.fault({ kind: "serverError", status: 503, times: 1, match: { path: new RegExp(`/commits/${second}$`) } });
    const outcome = await followed({
      15: () => void github.shop.history.setBranch("main", third),
      55: () => post("success", "Deployed to 2/2 clusters", { sha: third }),
    });
    expect(outcome.kind).toBe("deployed");
    const diffs = github.world.requests.filter((it) => /\/commits\/[0-9a-f]{40}$/.test(it.path) && it.status !== 503);
    expect(diffs.map((it) => it.path.slice(-40))).toEqual(commits);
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
        "The commit has fleet/fleet-default/shop2. The context is fleet/NAMESPACE/GITREPO, unless the Notification sets a different context. " +
        "With unchanged: skip, a commit that does not change the GitRepo gets no status",
    );
  });
});

describe("the command", () => {
  test("exit code 0 if deployed, 1 if failed, 3 after the timeout", async () => {
    post("pending", "1/2 clusters ready");
    expect(await called({})).toEqual({
      exitCode: 3,
      stdout: "pending  1/2 clusters ready\n",
      stderr: "signalman wait: not deployed within 1s. The status is still: pending  1/2 clusters ready\n",
    });
    post("failure", "1/2 clusters failed: berlin");
    expect(await called({})).toEqual({ exitCode: 1, stdout: "failure  1/2 clusters failed: berlin\n", stderr: "" });
    post("success", "Deployed to 2/2 clusters");
    const upperCase = { commit: github.first.toUpperCase(), context: context.toUpperCase() };
    expect(await called(upperCase)).toEqual({ exitCode: 0, stdout: "success  Deployed to 2/2 clusters\n", stderr: "" });
  });

  test("wrong usage gives exit code 2 and a remedy, without calling GitHub", async () => {
    const short =
      'is not a full 40-character SHA. Use "git rev-parse" to resolve a branch, a tag or a short SHA. [InvalidSetting]';
    const url = await called({ repository: "https://github.com/acme/shop.git" });
    expect(url).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining("must have the format OWNER/NAME, in this case acme/shop.") as unknown,
    });
    expect(await called({ commit: "4f2a91c" })).toMatchObject({
      exitCode: 2,
      stderr: `signalman wait: --commit "4f2a91c" ${short}\n`,
    });
    expect(await called({ commit: "main" })).toMatchObject({ exitCode: 2, stderr: `signalman wait: --commit "main" ${short}\n` });
    expect((await called({}, { GITHUB_TOKEN: "" })).stderr).toContain("GITHUB_TOKEN is not set. In a workflow");
    expect(github.world.requests).toEqual([]);
  });

  test("a request that GitHub rejects gives exit code 2 and the remedy", async () => {
    expect((await called({ repository: "acme/shpo" })).stderr).toContain("The repository acme/shpo");
    expect((await called({}, { GITHUB_TOKEN: "old" })).stderr).toContain("GitHub rejected the token (401)");

    const vault = await github.world.createRepository("acme/vault", { private: true });
    const commit = await vault.git.commit({ "fleet.yaml": "one" }, { message: "Begin" });
    const { id } = github.world.install("acme", { contents: "read", metadata: "read" });
    const { token } = github.world.installations.createToken(id);
    expect(await called({ repository: "acme/vault", commit }, { GITHUB_TOKEN: token })).toEqual({
      exitCode: 2,
      stdout: "",
      stderr:
        'signalman wait: The token does not have permission to read commit statuses (403). In a workflow, set "permissions: { statuses: read }" on the job. A fine-grained token ' +
        "needs Commit statuses (read)\n",
    });
  });
});
