import { afterEach, beforeEach, expect, test } from "vitest";
import {
  attemptOf,
  destinationUnderTest,
  neverAborted,
  type DestinationUnderTest,
} from "../../test/modules/github/destination-under-test.ts";
import { sampleRule } from "../../test/support/samples/rollout.ts";
import type { HostAccount } from "../core/destination/account.ts";
import { hostKinds } from "../core/destination/kinds.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { rerunChecks } from "../hosts/github/rerun-checks.ts";
import { sendToDestination } from "../hosts/index.ts";
import { visibilityCacheMs } from "./repository-visibility.ts";

let under: DestinationUnderTest;
beforeEach(async () => {
  under = await destinationUnderTest({ asApp: true });
});
afterEach(async () => await under.close());

const error = "cannot connect to db.corp.example";
const config = hostKinds.checkRun.config({});

/** Reports a failure of a new commit as a check run, and returns the run. */
async function report(now: number, account: HostAccount | null = null) {
  const { shop } = under.github;
  const commit = await shop.git.commit({ "fleet.yaml": `${now} ${account?.apiUrl}` });
  const failure = { kind: "cluster", message: error, clusters: [{ cluster: "c1", bundle: "shop-web", message: error }] } as const;
  const attempt = attemptOf(config, createSampleMessage("GitRepoFailed", { commit, rollout: { failure } }), {
    rule: sampleRule("checkRun", { config, account }),
  });
  expect(await sendToDestination(attempt, under.io({ now: () => now }), neverAborted)).toEqual({ kind: "delivered" });
  return { attempt, text: JSON.stringify(shop.checkRuns.list(commit)) };
}

const countReads = () => under.github.world.requests.filter((it) => it.path.endsWith("/repos/acme/shop")).length;

test("the visibility is cached briefly, and a check run's title and page follow it", async () => {
  expect((await report(0)).text).toContain(error);
  expect((await report(visibilityCacheMs - 1)).text).toContain(error);
  expect(countReads()).toBe(1);
  under.github.shop.visibility = "public";
  const { text } = await report(visibilityCacheMs);
  expect(text).toContain("cannot connect to [withheld]");
  expect(text).not.toContain("corp");
});

test("an account does not get the result of another", async () => {
  await report(0);
  await report(0, { apiUrl: "", credentials: { kind: "token", token: { namespace: "team-a", name: "github", key: "token" } } });
  expect(countReads()).toBe(2);
});

test("Re-run does not write an error again", async () => {
  const { attempt } = await report(0);
  const { octokit } = await under.io().host.open(attempt.repository!, neverAborted);
  const written: object[] = [];
  octokit.hook.before("request", (options) => void (options.method === "PATCH" && written.push(options)));
  await rerunChecks({ repository: attempt.repository!, sha: attempt.message.commit }, under.io(), neverAborted);
  expect(written.map((it) => "output" in it)).toEqual([false]);
});
