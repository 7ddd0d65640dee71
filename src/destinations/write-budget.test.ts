import { Octokit } from "@octokit/rest";
import { expect, test } from "vitest";
import { silentLog } from "../../simulator/faces/github-api-under-test.ts";
import { attemptOf, destinationUnderTest, neverAborted } from "../../test/modules/github/destination-under-test.ts";
import { sampleCommitStatus as config } from "../../test/support/samples/commit-status.ts";
import type { Message } from "../core/message/message.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { hostKinds } from "../core/destination/kinds.ts";
import { deploymentDestination } from "../hosts/github/deployment.ts";
import { createThrottledFetch } from "../hosts/github/throttled-fetch.ts";
import { commitStatusDestination } from "./commit-status.ts";

/** A GitHub that accepts five writes an hour, so three of them may be pending. */
async function withFiveWrites() {
  const under = await destinationUnderTest();
  const { github } = under;
  const clock = new VirtualClock(github.world.now());
  const fetch = createThrottledFetch({
    clock,
    fetch: globalThis.fetch,
    throttle: { writeGapMs: 0, queryGapMs: 0, writesHourly: 5 },
  });
  const octokit = new Octokit({ auth: "ada-token", baseUrl: github.url, request: { fetch }, log: silentLog });
  return { under, github, clock, io: under.io({ github: async () => octokit }) };
}

test("a pending status over the write budget waits without a request; outcomes continue, newest commit first", async () => {
  const { under, github, clock, io } = await withFiveWrites();
  const commits = [github.first];
  for (const name of ["two", "three", "four", "five"]) commits.push(await github.shop.git.commit({ name }, { message: name }));
  const [first = "", second = "", third = "", fourth = "", fifth = ""] = commits;
  const report = async (event: Message["event"], commit: string, changes: Partial<Message> = {}) => {
    const message = createSampleMessage(event, { epoch: 0, pullRequests: [], createdMs: clock.now(), ...changes, commit });
    return await commitStatusDestination.apply(attemptOf(config, message), io, neverAborted);
  };
  for (const it of [first, second, third]) expect(await report("GitRepoDeploying", it)).toEqual({ kind: "delivered" });
  const requests = github.world.requests.length;
  const waiting = { kind: "retry", endpoint: "unasked", endpointUntilMs: 0, notBeforeMs: clock.now() + 60_000 };
  for (let time = 0; time < 3; time += 1) expect(await report("GitRepoDeploying", fourth)).toMatchObject(waiting);
  expect(github.world.requests.length).toBe(requests);
  // The budget allows one more write: the running commit gets it, and the one that it replaced waits.
  await report("GitRepoReady", third);
  const commitResults = [{ commit: fourth, result: "deployed" as const }];
  expect(await report("GitRepoReady", fifth, { commitResults })).toMatchObject(waiting);
  expect(github.world.statuses("acme/shop", fifth).map((it) => it.state)).toEqual(["success"]);
  expect(github.world.statuses("acme/shop", fourth)).toEqual([]);
  await under.close();
});

test("the progress of a deployment does not use up the writes that are reserved for its outcome", async () => {
  const { under, github, clock, io } = await withFiveWrites();
  const report = async (event: Message["event"], ready: number) => {
    const rollout = { startedMs: 0, clusters: { total: 9, ready } };
    const message = createSampleMessage(event, {
      epoch: 0,
      pullRequests: [],
      createdMs: clock.now(),
      commit: github.first,
      rollout,
    });
    return (await deploymentDestination.apply(attemptOf(hostKinds.deployment.config({}), message), io, neverAborted)).kind;
  };
  const outcomes = [];
  for (const ready of [1, 2, 3, 4]) outcomes.push(await report("GitRepoDeploying", ready));
  expect(outcomes).toEqual(["delivered", "delivered", "retry", "retry"]);
  expect(await report("GitRepoReady", 9)).toBe("delivered");
  await under.close();
});
