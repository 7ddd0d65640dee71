import { expect, test } from "vitest";
import { parse } from "yaml";
import { notification } from "../../../test/modules/notifications/make-notification.ts";
import { sampleGitRepo } from "../../../test/support/samples/rollout.ts";
import { newCoreState } from "../state/core-state.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { resolveGitRepoRules } from "./notifications.ts";
import { stepUnsynced } from "../../../test/support/samples/step-unsynced.ts";
import { step } from "../step.ts";

const repo = "https://github.com/acme/app";

type GitRepos = readonly Parameters<typeof sampleGitRepo>[0][];

function resolved(commitStatus: string, gitRepos: GitRepos) {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const spec = `destinations: [{ name: status, github: { commitStatus: ${commitStatus} } }]`;
  const { kind, ...metadata } = notification(spec).identity;
  const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec: parse(spec) as unknown };
  stepUnsynced(state, [{ kind: "notification", change: { kind: "put", object } }], 0);
  const records = gitRepos.map((it) => sampleGitRepo({ repo, uid: it?.name ?? "", ...it }));
  for (const record of records) stepUnsynced(state, [{ kind: "fleet", change: { kind: "put", record } }], 0);
  return { state, records };
}

/** The destinations that write for each GitRepo, and the problems of the others. */
function settled(commitStatus: string, gitRepos: GitRepos) {
  const { state, records } = resolved(commitStatus, gitRepos);
  return records.map((it) => {
    const rules = resolveGitRepoRules(state, it).map(({ destination }) => destination);
    const problems = (state.notifications.conflicts.get(it.uid) ?? []).map(({ problem }) => problem.message);
    return [it.name, ...rules, ...problems];
  });
}

test("if two GitRepos of one repository have the same context, the first by name writes and a problem names it", () => {
  expect(settled("{ context: deploy }", [{ name: "shop" }, { name: "pay" }])).toMatchInlineSnapshot(`
    [
      [
        "shop",
        "Destination "status" is skipped for GitRepo fleet-default/shop: Notification fleet-default/deployments, destination "status" already writes the commit status "deploy" for GitRepo fleet-default/pay of the same repository. Add gitRepo.name to the context, or select other GitRepos.",
      ],
      [
        "pay",
        "status",
      ],
    ]
  `);
});

test("a conflict ends when its GitRepo is deleted, and that is reported", () => {
  const { state, records } = resolved("{ context: deploy }", [{ name: "shop" }, { name: "pay" }]);
  const [loser] = records;
  step(state, [{ kind: "synced" }], 1_000);
  for (const it of records) resolveGitRepoRules(state, it);
  state.isReportDue = false;
  expect([...state.notifications.conflicts.keys()]).toEqual(["shop"]);
  step(state, [{ kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: loser?.uid ?? "" } }], 2_000);
  expect([state.notifications.conflicts.size, state.isReportDue]).toEqual([0, true]);
});

test("contexts are compared case-insensitively, as on GitHub, and repositories in any spelling", () => {
  const gitRepos = [{ name: "shop" }, { name: "pay", repo: "git@github.com:Acme/app.git" }];
  expect(settled('{ context: "Deploy" }', gitRepos).map((it) => it[1])).not.toEqual(["status", "status"]);
});

test.each([
  ["the context has the GitRepo's name", '{ context: "deploy/{{gitRepo.name}}" }', [{ name: "shop" }, { name: "pay" }]],
  ["the default context", "{}", [{ name: "shop" }, { name: "pay" }]],
  ["another repository", "{ context: deploy }", [{ name: "shop" }, { name: "pay", repo: "https://github.com/acme/pay" }]],
  ["one status for all of them", "{ context: deploy, group: repository }", [{ name: "shop" }, { name: "pay" }]],
  ["a muted GitRepo", "{ context: deploy }", [{ name: "shop" }, { name: "pay", suspended: true }]],
])("no conflict: %s", (_, commitStatus, gitRepos) => {
  const [first] = settled(commitStatus, gitRepos);
  expect(first).toEqual(["shop", "status"]);
});

test("groups of two branches with the same context conflict too", () => {
  const gitRepos = [
    { name: "shop", branch: "main" },
    { name: "pay", branch: "release" },
  ];
  const result = settled("{ context: deploy, group: repository }", gitRepos);
  expect(result[0]?.[1]).toContain("writes the commit status");
  expect(result[1]).toEqual(["pay", "status"]);
});
