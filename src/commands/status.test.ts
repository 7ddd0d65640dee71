import { describe, expect, test } from "vitest";
import { askHistory } from "../../test/support/samples/ask-history.ts";
import { historyTerminal } from "../../test/support/samples/history-terminal.ts";
import {
  sampleCommit,
  sampleHistory,
  samplePastRollout as rollout,
  samplePullRequest,
} from "../../test/support/samples/rollout-history.ts";
import { stagedHistories, stagedNowMs } from "../../test/support/samples/staged-histories.ts";
import { historyCommand } from "./history.ts";
import { statusCommand } from "./status.ts";

const ofTeam = sampleHistory({
  namespace: "team-a",
  gitRepo: "blog",
  repo: "git@gitlab.example.com:team/web/blog.git",
  rollouts: [
    rollout(20, {
      pullRequests: [
        samplePullRequest(12, {
          title: "Blog",
          mergeCommit: sampleCommit(20),
          url: "https://gitlab.example.com/team/web/blog/-/merge_requests/12",
        }),
      ],
    }),
  ].map((it) => ({ ...it, startedMs: 1_000, deployedMs: stagedNowMs - 600_000 })),
});
const everything = [...stagedHistories, ofTeam];

describe("the table of apps and stages", () => {
  test("has unhealthy apps first, and needs only one list of each kind", async () => {
    const { shown, api } = await historyTerminal(everything);
    expect(await shown(statusCommand, "-n", "fleet-default")).toMatchInlineSnapshot(`
      "APP   STAGE    RUNNING  SINCE       STATE           GATE                  TITLE
      pay   -        78b3ba1  11 h ago    failed 3ae9238  -                     Rename web
        for 29 min: 1/3 clusters failed: c1: spec.selector: field is immutable
        change: Rename web
      shop  staging  224f844  89 min ago  deployed        soaking, 31 min left  Add wish lists
      shop  prod     6ee34ae  3 h ago     deployed        -                     Revert "Cache prices""
    `);
    const lists = ["clusters", "gitrepos", "helmops", "rollouthistories"].map((it) => `fleet-default/${it}`);
    expect(api.requests.map((it) => /namespaces\/([^?]*)/.exec(it.path)?.[1] ?? "").sort()).toEqual(lists);
  });

  test("shows the other states, and GitRepos of two branches as one app", async () => {
    const { current } = sampleHistory();
    const { shown } = await historyTerminal([
      sampleHistory({
        gitRepo: "cart-staging",
        repo: "https://github.com/acme/cart",
        branch: "next",
        rollouts: [rollout(13, { outcome: "deploying" }), rollout(2), rollout(1)],
      }),
      sampleHistory({
        gitRepo: "cart-prod",
        repo: "https://github.com/acme/cart",
        rollouts: [rollout(1, { wasFound: true, endedMs: 1 })],
        knownSinceMs: rollout(1).deployedMs ?? 0,
      }),
      sampleHistory({ gitRepo: "new", rollouts: [rollout(13, { outcome: "failed" })] }),
      sampleHistory({ gitRepo: "old", running: undefined, current: { ...current, state: "removed" } }),
    ]);
    expect(await shown(statusCommand)).toMatchInlineSnapshot(`
      "APP   STAGE    RUNNING  SINCE          STATE              TITLE
      new   -        unknown  -              failed 3ae9238     Change 13 (#13)
        for 29 min: 1/3 clusters failed: c1: Deployment.apps "web": spec.selector: field is immutable
        change: Change 13 (#13)
      cart  staging  78b3ba1  11 h ago       deploying 3ae9238  Change 13 (#13)
        for 30 min: Change 13 (#13)
      cart  prod     0f98b1f  over 12 h ago  deployed           Change 1 (#1)
      old   -        none     -              removed
        for 11 h"
    `);
    expect(await shown(statusCommand, "cart-prod")).toMatchInlineSnapshot(`
      "APP   STAGE    RUNNING  SINCE          STATE              TITLE
      cart  staging  78b3ba1  11 h ago       deploying 3ae9238  Change 13 (#13)
        for 30 min: Change 13 (#13)
      cart  prod     0f98b1f  over 12 h ago  deployed           Change 1 (#1)

      prod is 1 change behind staging:
        #2 Change 2"
    `);
  });

  test("as JSON", async () => {
    const { run } = await historyTerminal(everything);
    const { apps } = JSON.parse((await run(statusCommand, "fleet-default/shop", "-o", "json")).stdout) as { apps: unknown };
    const running = { commit: sampleCommit(12), title: "Add wish lists", sinceTime: "2026-11-02T21:01:00.000Z" };
    const stages = [
      { target: "staging", running, gate: { state: "pending" } },
      { target: "prod", gate: null },
    ];
    expect(apps).toMatchObject([
      { name: "shop", stages, lacking: [{ from: "staging", to: "prod", changes: [{ pullRequest: 12 }] }] },
    ]);
  });

  test("decompresses no rollouts, so their number does not slow it", () => {
    const packed = everything.map((it) => Object.defineProperty({ ...it }, "rollouts", { get: () => expect.unreachable() }));
    const view = { now: stagedNowMs, offsetAt: () => 0, width: 100, showsNamespaces: true };
    const { text, json } = askHistory("status", packed, { view });
    expect([text(), JSON.stringify(json())]).toEqual([expect.stringContaining("blog"), expect.stringContaining("blog")]);
  });
});

test.each([
  [[], "pay shop blog"],
  [["-n", "team-a"], "blog"],
  [["-nteam-a"], "blog"],
  [["-n=team-a"], "blog"],
  [["--namespace=team-a"], "blog"],
  [["--context", "team"], "pay shop blog"],
  [["blog"], "blog"],
  [["--context", "team", "-n", "fleet-default"], "pay shop"],
  [["-A"], "pay shop blog"],
  [["--all-namespaces", "-n", "team-a"], "pay shop blog"],
  [["team-a/blog"], "blog"],
  [["blog", "-A"], "blog"],
  [["gitrepo/pay"], "pay"],
])("%j shows %s", async (args, names) => {
  const { run } = await historyTerminal(everything);
  const { apps } = JSON.parse((await run(statusCommand, ...args, "-ojson")).stdout) as { apps: readonly { name: string }[] };
  expect(apps.map((it) => it.name).join(" ")).toBe(names);
});

test("without -n, the table names the namespaces, and a user who may not list all gets that of the context", async () => {
  const { shown, api } = await historyTerminal(everything);
  expect(await shown(statusCommand)).toMatch(/^NAMESPACE .*^team-a +blog/ms);
  const fault = { kind: "status", code: 403, reason: "Forbidden", message: "forbidden" } as const;
  api.faults.add({ fault, when: (it) => !it.path.includes("/namespaces/") });
  expect(await shown(statusCommand, "--context", "team")).toMatch(/^APP .*\nblog .*$/);
  expect(await shown(statusCommand, "-A")).toMatch(/specify one with -n.*\nexit 1$/);
});

test("history finds the fleet if the namespace of the context has none, unless -n names it", async () => {
  const { shown, api } = await historyTerminal(stagedHistories);
  expect(await shown(historyCommand, "shop", "--context", "team")).toBe(await shown(historyCommand, "shop"));
  expect(await shown(historyCommand, "-n", "team-a")).toContain("the namespace team-a has no rollout history");
  const fault = { kind: "status", code: 403, reason: "Forbidden", message: "forbidden" } as const;
  api.faults.add({ fault, when: (it) => !it.path.includes("/namespaces/") });
  expect(await shown(historyCommand, "--context", "team")).toContain("the namespace team-a has no rollout history");
});

test("history stays in the namespace of the context if that has one", async () => {
  const { shown } = await historyTerminal(everything);
  expect(await shown(historyCommand, "--context", "team")).toBe(await shown(historyCommand, "-n", "team-a"));
});

describe("where a change is", () => {
  test("the same number in two repositories gets two tables", async () => {
    const { shown } = await historyTerminal(everything);
    expect(await shown(statusCommand, "-A", "--pull-request", "12")).toMatchInlineSnapshot(`
      "github.com/acme/shop #12 Add wish lists
      APP   STAGE    STATE             SINCE       DETAIL
      shop  staging  deployed          89 min ago  in rollout 224f844
      shop  prod     not deployed yet  -           the stage is running 6ee34ae
      Same for all: NAMESPACE fleet-default
      This change is not known to affect the repository's other app.

      gitlab.example.com/team/web/blog !12 Blog
      NAMESPACE  APP   STATE     SINCE       DETAIL
      team-a     blog  deployed  10 min ago  in rollout e1107ea"
    `);
  });

  test("a reverted or failed one is not running, and one before the history is unknown", async () => {
    const { shown } = await historyTerminal(stagedHistories);
    const answers = [];
    for (const number of ["9", "13", "7"]) answers.push(await shown(statusCommand, "--pull-request", number));
    answers.push(await shown(statusCommand, "--commit", "abcdef0"));
    expect(answers.join("\n\n")).toMatchInlineSnapshot(`
      "github.com/acme/shop #9 Cache prices
      APP   STAGE    STATE
      shop  staging  reverted
      shop  prod     reverted
      Same for all: SINCE 3 h ago, DETAIL in rollout 6ee34ae
      This change is not known to affect the repository's other app.

      github.com/acme/shop #13 Rename web
      APP  STATE   SINCE       DETAIL
      pay  failed  29 min ago  in rollout 3ae9238; 1/3 clusters failed: c1: spec.selector: field is
                               immutable
      This change is not known to affect the repository's other app.

      #7: unknown. No rollout since 2026-11-02 10:00:00 UTC includes this change.
      It is older than the history, is not deployed yet, or made no changes.

      abcdef0: unknown. No rollout since 2026-11-02 10:00:00 UTC includes this change.
      It is older than the history, is not deployed yet, made no changes, or was part of a later rollout.
      If the commit belongs to a pull request, use --pull-request."
    `);
  });

  test("is found however it is typed", async () => {
    const { run } = await historyTerminal(everything);
    const [shop, blog] = ["github.com/acme/shop", "gitlab.example.com/team/web/blog"];
    const typed = {
      "--pull-request=#12": [shop, blog],
      "--pull-request= !12 ": [shop, blog],
      "--pull-request=Acme/Shop#12": [shop],
      "--pull-request=blog!12": [blog],
      "--pull-request=https://github.com/acme/shop/pull/12/files?w=1#diff-1": [shop],
      "--pull-request=github.com/acme/shop/pulls/12": [shop],
      "--pull-request=https://gitlab.example.com/team/web/blog/-/merge_requests/12#note_3": [blog],
      "--pull-request=https://github.com/acme/other/pull/12": [],
      [`--commit=${sampleCommit(12).slice(0, 7).toUpperCase()}`]: [shop],
      [`--commit=https://github.com/acme/shop/commit/${sampleCommit(12)}`]: [shop],
    };
    for (const [flag, repositories] of Object.entries(typed)) {
      const { changes } = JSON.parse((await run(statusCommand, "-A", flag, "-o=json")).stdout) as { changes: unknown };
      expect(changes, flag).toMatchObject(repositories.map((repository) => ({ repository, pullRequest: 12 })));
    }
  });

  test("an app that only runs the commit is listed if no other app was changed by it", async () => {
    const running = { commit: sampleCommit(12), title: "", sinceMs: 0 };
    const { shown } = await historyTerminal([...stagedHistories, sampleHistory({ gitRepo: "idle", running })]);
    expect(await shown(statusCommand, "--pull-request=12")).not.toContain("idle");
    expect(await shown(statusCommand, "idle", `--commit=${running.commit}`)).toMatch(/^idle +no change/m);
  });

  test("an app whose failed rollout only ended with the pull request's commit is not listed", async () => {
    const pullRequests = [samplePullRequest(11)];
    const rollouts = [rollout(12, { outcome: "failed", pullRequests, isCommitIdle: true }), rollout(1)];
    const { shown } = await historyTerminal([...stagedHistories, sampleHistory({ gitRepo: "idle", paths: ["idle"], rollouts })]);
    expect(await shown(statusCommand, "--pull-request=12")).not.toContain("idle");
    expect(await shown(statusCommand, "--pull-request=11")).toMatch(/^idle +failed/m);
  });

  test("a HelmOp's version is followed like a commit", async () => {
    const versions = ["1.2.10", "1.2.1"].map((commit, index) => rollout(2 - index, { commit, title: "", pullRequests: [] }));
    const { shown } = await historyTerminal([
      sampleHistory({ gitRepo: "helmop/db", repo: "oci://example.com/db", rollouts: versions }),
    ]);
    expect(await shown(statusCommand, "helmop/db", "--commit", "1.2.1")).toMatchInlineSnapshot(`
      "oci://example.com/db 1.2.1
      APP        STATE                    SINCE     DETAIL
      helmop/db  deployed, later changed  12 h ago  a later commit may have undone it; the stage is
                                                    running 1.2.10"
    `);
  });
});

test("a usage error lists what is allowed, without reading the cluster", async () => {
  const { shown, api } = await historyTerminal(everything);
  const calls = [
    ["--pull-request", "twelve"],
    ["--commit", "main"],
    ["--commit=abcd", "--pull-request=1"],
    ["-o", "yaml"],
    ["a", "b"],
    ["team-a/blog", "-n", "team-b"],
    ["--context", "taem"],
  ];
  const answers = [];
  for (const args of calls) answers.push(await shown(statusCommand, ...args));
  expect(answers.join("\n")).toMatchInlineSnapshot(`
    "signalman status: --pull-request "twelve" is not a pull request. Use 12, '#12', acme/shop#12, or its URL. [InvalidSetting]
    exit 2
    signalman status: --commit "main" is not a SHA (4 to 64 characters), a commit URL or a chart version. Use "git rev-parse" to resolve a branch or a tag. [InvalidSetting]
    exit 2
    signalman status: --pull-request and --commit cannot be used together. Remove one of them. [SettingConflict]
    exit 2
    signalman status: --output "yaml" is not one of text, wide, json. [InvalidSetting]
    exit 2
    signalman status: expected one GitRepo (NAMESPACE/NAME or NAME), but found "a", "b". [WrongArguments]
    exit 2
    signalman status: team-a/blog is not in the namespace team-b. Omit -n. [SettingConflict]
    exit 2
    signalman status: the kubeconfig has no context "taem". Did you mean team? [ClusterCredentials]
    exit 1"
  `);
  expect(api.requests).toEqual([]);
});
