import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countCodePoints } from "../../text/truncate.ts";
import type { ReasonCode } from "../../verdict/reasons/reason-codes.ts";
import type { Reason } from "../../verdict/rollout.ts";
import type { CommitResult } from "../message.ts";
import { type SampleOverrides, createSampleMessage } from "../sample-message.ts";
import { buildResultStatus, buildCommitStatus } from "./status-description.ts";

type RolloutChanges = NonNullable<SampleOverrides["rollout"]>;
const waiting = (code: ReasonCode, message = ""): Reason => ({ code, bundle: "", cluster: "", message, sinceMs: 0 });
const textOf = (state: ReturnType<typeof buildCommitStatus>) => `${state.state}: ${state.description}`;
const pending = (rollout: RolloutChanges) => textOf(buildCommitStatus(createSampleMessage("GitRepoDeploying", { rollout })));
const failed = (rollout: RolloutChanges) => textOf(buildCommitStatus(createSampleMessage("GitRepoFailed", { rollout })));
const none = { ready: 0, updating: 0, offline: 0, paused: 0, failed: 0, offlineNames: [], updatingNames: [] };

describe("pending shows what the commit waits for", () => {
  test("Fleet has not applied it", () => {
    expect(pending({ applied: false, waitingFor: [waiting("JobUnfinished")] })).toMatchInlineSnapshot(
      `"pending: Waiting for Fleet to apply this commit"`,
    );
  });
  test("clusters are updating, some are offline and named", () => {
    expect(pending({})).toMatchInlineSnapshot(`"pending: 31/40 clusters ready, 7 updating, 2 offline: c7, c9"`);
  });
  test("at most three names, then a count", () => {
    const offlineNames = ["c1", "c2", "c3", "c4", "c5"];
    expect(pending({ clusters: { ready: 35, updating: 0, offline: 5, offlineNames } })).toMatchInlineSnapshot(
      `"pending: 35/40 clusters ready, 5 offline: c1, c2, c3 and 2 more"`,
    );
  });
  test("the last updating clusters are named, many are not", () => {
    const clusters = { ...none, ready: 38, updating: 2, updatingNames: ["c1", "c2"] };
    expect(pending({ clusters })).toMatchInlineSnapshot(`"pending: 38/40 clusters ready, 2 updating: c1, c2"`);
    expect(pending({ clusters: { ...clusters, ready: 36, updating: 4 } })).toMatchInlineSnapshot(
      `"pending: 36/40 clusters ready, 4 updating"`,
    );
  });
  test("all are ready, and only the settle time or the next poll remains", () => {
    const clusters = { ...none, ready: 40 };
    expect(pending({ confirming: true, clusters, waitingFor: [waiting("Settling")] })).toMatchInlineSnapshot(
      `"pending: 40/40 clusters ready, verifying"`,
    );
    expect(pending({ applied: false, clusters, waitingFor: [waiting("AwaitingPoll")] })).toMatchInlineSnapshot(
      `"pending: 40/40 clusters ready, verifying"`,
    );
  });
  test("all clusters ready on a commit that is not applied yet is not confirming", () => {
    expect(
      pending({ applied: false, clusters: { ...none, ready: 40 }, waitingFor: [waiting("JobUnfinished")] }),
    ).toMatchInlineSnapshot(`"pending: Waiting for Fleet to apply this commit"`);
  });
  test("only paused clusters remain", () => {
    const clusters = { ...none, ready: 28, paused: 12, pausedNames: ["c1", "c2", "c3"] };
    expect(pending({ clusters, waitingFor: [waiting("Paused")] })).toMatchInlineSnapshot(`"pending: Paused on 12 clusters"`);
    expect(pending({ clusters: { ...clusters, ready: 39, paused: 1 } })).toMatchInlineSnapshot(`"pending: Paused on 1 cluster"`);
  });
  test("no cluster at all", () => {
    expect(pending({ clusters: { ...none, total: 0 }, waitingFor: [waiting("NoTargets")] })).toMatchInlineSnapshot(
      `"pending: No clusters match this GitRepo"`,
    );
  });
  test("the GitRepo has moved to another shard, and no Job has moved its bundles yet", () => {
    const waitingFor = [waiting("JobNotSeen"), waiting("BundlesElsewhere")];
    expect(pending({ applied: false, clusters: { ...none, total: 0 }, waitingFor })).toMatchInlineSnapshot(
      `"pending: Bundles remain in another shard until the next commit or forced sync"`,
    );
  });
  test("long waits are named: dependencies, schedules, values, drift", () => {
    const clusters = { ...none, ready: 39, updating: 1, updatingNames: ["d2"] };
    const texts = [
      pending({ clusters, waitingFor: [waiting("DependencyWait", "dependent bundle(s) are not ready: [shop-db shop-mq]")] }),
      pending({ clusters, waitingFor: [waiting("OffSchedule")] }),
      pending({ clusters, waitingFor: [waiting("WaitingForValues")] }),
      pending({ clusters, waitingFor: [waiting("Modified")] }),
      pending({ clusters, waitingFor: [waiting("AwaitingAgent")] }),
    ];
    expect(texts).toMatchInlineSnapshot(`
      [
        "pending: 39/40 clusters ready, 1 updating: d2: waiting for shop-db, shop-mq",
        "pending: 39/40 clusters ready, 1 updating: d2: outside the schedule",
        "pending: 39/40 clusters ready, 1 updating: d2: waiting for Helm values",
        "pending: 39/40 clusters ready, 1 updating: d2: live resources differ",
        "pending: 39/40 clusters ready, 1 updating: d2",
      ]
    `);
  });
});

describe("success", () => {
  test("shows the number of clusters", () => {
    expect(textOf(buildCommitStatus(createSampleMessage("GitRepoReady")))).toMatchInlineSnapshot(
      `"success: Deployed to 40/40 clusters"`,
    );
  });
  test("shows that the commit changed nothing", () => {
    expect(textOf(buildCommitStatus(createSampleMessage("GitRepoReady", { rollout: { changed: false } })))).toMatchInlineSnapshot(
      `"success: No changes; 40/40 clusters ready"`,
    );
  });
});

describe("failure names what failed and the cause", () => {
  test("clusters", () => {
    expect(failed({})).toMatchInlineSnapshot(
      `"failure: 2/40 clusters failed: c1, c7: shop-web: Deployment.apps "web": spec.selector: field is immutable"`,
    );
  });
  test("the Job", () => {
    const message =
      "failed to process bundle: reading fleet.yaml: error converting YAML to JSON: yaml: line 1: did not find expected ',' or ']'";
    expect(failed({ applied: false, failure: { kind: "job", message, clusters: [] } })).toMatchInlineSnapshot(
      `"failure: Fleet could not apply this commit: invalid fleet.yaml: line 1: did not find expected ',' or ']'"`,
    );
  });
  test("a deadline", () => {
    expect(failed({ clusters: none, failure: { kind: "deadline", message: "", clusters: [] } })).toMatchInlineSnapshot(
      `"failure: Not deployed in time, 0/40 clusters ready"`,
    );
    expect(
      failed({ applied: false, failure: { kind: "deadline", message: "no Job was made", clusters: [] } }),
    ).toMatchInlineSnapshot(`"failure: Fleet did not apply this commit in time: no Job was made"`);
  });
  test("a rollback, on the commit that was rolled back", () => {
    expect(textOf(buildCommitStatus(createSampleMessage("GitRepoRolledBack")))).toMatchInlineSnapshot(
      `"failure: Rolled back to 1d0c3e2 on 40/40 clusters"`,
    );
  });
  test("long names are shortened before the error, and the error keeps its cause", () => {
    const clusters = ["a", "b", "c"].map((it) => ({
      cluster: it.repeat(60),
      bundle: "",
      message: `${"x".repeat(200)}: field is immutable`,
    }));
    const text = failed({ clusters: { failed: 3 }, failure: { kind: "cluster", message: "", clusters } });
    expect(text).toMatchInlineSnapshot(
      `"failure: 3/40 clusters failed: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: field is immutable"`,
    );
    expect(countCodePoints(text) - "failure: ".length).toBe(140);
  });
});

test("each result of a replaced commit has its text", () => {
  const ready = createSampleMessage("GitRepoReady");
  const back = createSampleMessage("GitRepoRolledBack");
  const commitResults: CommitResult["result"][] = [
    "waiting",
    "deployed",
    "failed",
    "rolledBack",
    "rewritten",
    "removed",
    "crowdedOut",
    "unreported",
  ];
  const texts = commitResults.map((result) =>
    textOf(buildResultStatus({ commit: "0".repeat(40), result }, result === "rolledBack" ? back : ready)),
  );
  expect(texts).toMatchInlineSnapshot(`
    [
      "pending: Replaced by 4f2a91c; waiting for its outcome",
      "success: Deployed with 4f2a91c to 40/40 clusters",
      "failure: 4f2a91c, which contains this commit, failed",
      "failure: Rolled back to 1d0c3e2 on 40/40 clusters",
      "error: Not deployed: history was rewritten to 4f2a91c",
      "error: GitRepo deleted before this commit was deployed",
      "pending: Replaced by 4f2a91c; more than 50 commits are pending. See the newest commit for the outcome",
      "error: No longer reported",
    ]
  `);
});

describe("for any Fleet state, names and errors", () => {
  const hostile = fc.oneof(
    fc.string({ unit: "binary", maxLength: 300 }),
    fc.string({
      unit: fc.constantFrom("\u{1F600}", "\ud800", "\u202E", "\r\n", "\u0000", "a", ": ", "; ", "[", "]"),
      maxLength: 400,
    }),
  );
  const names = fc.array(hostile, { maxLength: 5 });
  const event = fc.constantFrom(
    "GitRepoDeploying",
    "GitRepoReady",
    "GitRepoFailed",
    "GitRepoDegraded",
    "GitRepoRolledBack" as const,
  );

  test("a description is one line of at most 140 code points with nothing invisible in it", () => {
    fc.assert(
      fc.property(event, names, hostile, fc.nat(100_000), (event, names, message, count) => {
        const clusters = names.map((cluster) => ({ cluster, bundle: message, message }));
        const rollout = {
          failure: { kind: "cluster" as const, message, clusters },
          clusters: { total: count, offline: names.length, failed: count, offlineNames: names, failedNames: names },
          waitingFor: [waiting("DependencyWait", `dependent bundle(s) are not ready: [${message}`)],
        };
        const { description } = buildCommitStatus(
          createSampleMessage(event, { rollout, commit: message, rolledBackTo: message }),
        );
        expect(countCodePoints(description)).toBeLessThanOrEqual(140);
        expect(description).not.toMatch(/[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u);
        expect(description).not.toBe("");
      }),
    );
  });

  test("1 MB of text costs no more than a page", () => {
    const message = `${"a: ".repeat(350_000)}end`;
    const began = process.cpuUsage();
    expect(failed({ failure: { kind: "job", message, clusters: [] } })).toHaveLength("failure: ".length + 140);
    expect(process.cpuUsage(began).user).toBeLessThan(200_000);
  });
});
