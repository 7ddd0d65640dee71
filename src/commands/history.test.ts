import { expect, test, vi } from "vitest";
import { historyTerminal } from "../../test/support/samples/history-terminal.ts";
import {
  sampleCommit,
  sampleHistory,
  samplePastRollout as rollout,
  samplePullRequest,
} from "../../test/support/samples/rollout-history.ts";
import { stagedHistories } from "../../test/support/samples/staged-histories.ts";
import { historyCommand } from "./history.ts";
import { statusCommand } from "./status.ts";

const troubled = sampleHistory({
  rollouts: [
    rollout(6, { outcome: "deploying", pullRequests: [] }),
    rollout(5, { outcome: "recovered", pullRequests: [5, 6, 7, 8, 9].map((it) => samplePullRequest(it)) }),
    rollout(4, {
      commit: sampleCommit(1),
      rolledBackFrom: sampleCommit(3),
      pullRequests: [],
      takenAway: [{ ...samplePullRequest(3), by: "rollback" }],
    }),
    rollout(3, { outcome: "rolledBack", author: "山田 太郎" }),
    rollout(2, { outcome: "replaced", pullRequests: [], mayLackPullRequests: true }),
    rollout(1, { wasFound: true, pullRequests: [] }),
  ],
});

test("lists a GitRepo's rollouts, and shows where the history starts", async () => {
  const { shown } = await historyTerminal([troubled]);
  expect(await shown(historyCommand, "fleet-default/shop")).toMatchInlineSnapshot(`
    "STARTED                  COMMIT   OUTCOME      DURATION  CHANGES      AUTHOR       TITLE
    2026-11-02 15:00:00 UTC  6eaf654  deploying    -         -            The Octocat  Change 6 (#6)
    2026-11-02 14:00:00 UTC  3633d88  recovered    60 s      #5,#6,#7,+2  The Octocat  Change 5 (#5)
      failed until 2026-11-02 14:11:00 UTC: 1/3 clusters failed: c1: Deployment.apps "web":
        spec.selector: field is immutable
    2026-11-02 13:00:00 UTC  0f98b1f  deployed     60 s      -            The Octocat  Change 4 (#4)
      rollback from 512572f
      rolls back #3
    2026-11-02 12:00:00 UTC  512572f  rolled back  60 s      #3           山田 太郎    Change 3 (#3)
    2026-11-02 11:00:00 UTC  78b3ba1  replaced     60 s      ?            The Octocat  Change 2 (#2)
    2026-11-02 10:00:00 UTC  0f98b1f  deployed     -         -            The Octocat  Change 1 (#1)
      already deployed when the history started
    The history starts at 2026-11-02 10:00:00 UTC."
  `);
  expect(await shown(historyCommand, "shop", "-o", "wide")).toContain("#5,#6,#7,#8,#9");
});

test("shows every version when wide, and a title without the host's merge boilerplate", async () => {
  const versions = ["web", "worker", "migrations"].map((name) => ({ kind: "image", name, version: "1.20.0" }) as const);
  const title = `Revert "Merge pull request 'Tea' (#4) from tea into main"`;
  const { shown } = await historyTerminal([sampleHistory({ rollouts: [rollout(1, { versions, title })] })]);
  expect(await shown(historyCommand, "shop", "-o", "wide")).toMatch(/web:1.20.0, worker:1.20.0, \S+:1.20.0 .* Revert "Tea"\n/);
});

test("distinguishes an overwritten pull request from an unconfirmed one", async () => {
  const takenAway = [
    { ...samplePullRequest(1), by: "overwrite" },
    { ...samplePullRequest(2), by: "doubt" },
  ] as const;
  const { shown } = await historyTerminal([sampleHistory({ rollouts: [rollout(3, { takenAway })] })]);
  expect(await shown(historyCommand, "shop")).toContain(
    "  overwrites #1\n  #2 is not confirmed: Signalman cannot verify that this change is deployed\n",
  );
  expect(await shown(statusCommand, "--pull-request=1")).toMatch(/failed, then superseded .* 512572f overwrote its lines/);
  expect(await shown(statusCommand, "--pull-request=2")).toMatch(/not confirmed .* Signalman cannot verify/);
});

test("without a name it lists every GitRepo, and with an object's name one target", async () => {
  const { shown } = await historyTerminal(stagedHistories);
  expect(await shown(historyCommand)).toMatchInlineSnapshot(`
    "STARTED                  GITREPO  STAGE    COMMIT   OUTCOME   CHANGES  TITLE
    2026-11-02 22:00:00 UTC  pay      -        3ae9238  failed    #13      Rename web
      failed: 1/3 clusters failed: c1: spec.selector: field is immutable
    2026-11-02 21:00:00 UTC  shop     staging  224f844  deployed  #12      Add wish lists
    2026-11-02 19:00:00 UTC  shop     prod     6ee34ae  deployed  #10      Revert "Cache prices"
      reverts #9
    2026-11-02 19:00:00 UTC  shop     staging  6ee34ae  deployed  #10      Revert "Cache prices"
      reverts #9
    2026-11-02 18:00:00 UTC  shop     prod     64d7d56  deployed  #9       Cache prices
    2026-11-02 18:00:00 UTC  shop     staging  64d7d56  deployed  #9       Cache prices
    2026-11-02 11:00:00 UTC  pay      -        78b3ba1  deployed  #2       Take cards
    2026-11-02 10:00:00 UTC  shop     prod     0f98b1f  deployed  #1       Add search
    2026-11-02 10:00:00 UTC  shop     staging  0f98b1f  deployed  #1       Add search
    Same for all: DURATION 60 s, AUTHOR The Octocat
    The history starts at 2026-11-02 10:00:00 UTC (for some stages, as late as 2026-11-02 11:00:00 UTC)."
  `);
  expect(await shown(historyCommand, "shop.prod")).not.toContain("staging");
});

test("--at shows what was running then, and what was in progress", async () => {
  const { shown } = await historyTerminal(stagedHistories);
  expect(await shown(historyCommand, "--at", "10m", "ago")).toMatchInlineSnapshot(`
    "At 2026-11-02 22:20:00 UTC, 10 min ago:
    GITREPO  STAGE    COMMIT   SINCE                    STATE           TITLE
    pay      -        78b3ba1  2026-11-02 11:01:00 UTC  failed 3ae9238  Take cards
      some clusters may have been running 3ae9238: 1/3 clusters failed: c1: spec.selector: field is
        immutable
    shop     staging  224f844  2026-11-02 21:01:00 UTC  deployed        Add wish lists
    shop     prod     6ee34ae  2026-11-02 19:01:00 UTC  deployed        Revert "Cache prices""
  `);
  expect(await shown(historyCommand, "--at", "2026-11-02 10:30")).toMatchInlineSnapshot(`
    "At 2026-11-02 10:30:00 UTC, 12 h ago:
    GITREPO  STAGE    COMMIT   SINCE                    STATE     TITLE
    pay      -        unknown  -                        -
      the history starts at 2026-11-02 11:00:00 UTC
    shop     staging  0f98b1f  2026-11-02 10:01:00 UTC  deployed  Add search
    shop     prod     0f98b1f  2026-11-02 10:01:00 UTC  deployed  Add search"
  `);
});

test("times are parsed and shown in the user's time zone", async () => {
  const { shown } = await historyTerminal(stagedHistories);
  vi.stubEnv("TZ", "Asia/Kolkata");
  expect(await shown(historyCommand, "shop.prod", "--at", "2026-11-03 00:00")).toMatchInlineSnapshot(`
    "At 2026-11-03 00:00:00 +05:30, 4 h ago:
    STAGE  COMMIT   SINCE                       STATE     TITLE
    prod   64d7d56  2026-11-02 23:31:00 +05:30  deployed  Cache prices"
  `);
});

test("as JSON", async () => {
  const { run } = await historyTerminal([troubled]);
  const json = async (...args: string[]) =>
    JSON.parse((await run(historyCommand, "shop", "-o", "json", ...args)).stdout) as Record<string, unknown[]>;
  const rollback = {
    gitRepo: "shop",
    rolledBackFrom: sampleCommit(3),
    deployedTime: "2026-11-02T13:01:00.000Z",
    takenAway: [{ number: 3 }],
  };
  expect((await json())["rollouts"]?.[2]).toMatchObject(rollback);
  expect(await json("--at=12:30")).toMatchObject({
    stages: [{ state: "deployed", ran: { commit: sampleCommit(3) }, underWay: null }],
  });
  expect(await json("--at=2026-11-01")).toMatchObject({
    time: "2026-11-01T00:00:00.000Z",
    stages: [{ state: "unknown", ran: null }],
  });
});

test("the error for a wrong time or name shows the expected input", async () => {
  const { shown } = await historyTerminal(stagedHistories);
  const calls = [
    ["--at", "noonish"],
    ["--at", "2026-11-03"],
    ["shop", "--at", "2026-11-02", "14:30"],
    ["shpo"],
    ["fleet-default/nothing"],
  ];
  const answers = [];
  for (const args of calls) answers.push(await shown(historyCommand, ...args));
  expect(answers.join("\n")).toMatchInlineSnapshot(`
    "signalman history: --at "noonish" is not a valid time. Use a format such as '2h ago', 14:30, 'yesterday 14:30', '2026-11-23 14:30' or 2026-11-23T14:30:00Z. The time zone can be Z, UTC, or an offset such as +01:00. [InvalidSetting]
    exit 2
    signalman history: --at "2026-11-03" is in the future: it is now 2026-11-02 22:30:00 UTC. Check the time zone. [InvalidSetting]
    exit 2
    signalman history: expected one GitRepo (NAMESPACE/NAME or NAME), but found "shop", "14:30". Quote a time that contains spaces. [WrongArguments]
    exit 2
    signalman history: there is no history for fleet-default/shpo. Did you mean fleet-default/shop?
    exit 1
    signalman history: there is no history for fleet-default/nothing. "signalman status -A" lists the GitRepos that have a history. To record one, select the GitRepo in a Notification with "history: {}".
    exit 1"
  `);
});
