import { expect, test } from "vitest";
import { sampleHistory, samplePastRollout } from "../../../../test/support/samples/rollout-history.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { buildGitRepoApps, buildCurrentApps } from "./apps.ts";
import { findHistoryChanges } from "./find-changes.ts";

function shown(...histories: readonly Partial<RolloutHistory>[]): readonly string[] {
  return buildGitRepoApps(histories.map(sampleHistory)).map(
    (it) => `${it.name}: ${it.stages.map(({ name }) => name).join(" > ")}`,
  );
}

test("the targets of a GitRepo are its stages, in the Notification's order", () => {
  const targets = [
    { target: "", targetIndex: 2 },
    { target: "a", targetIndex: 1 },
    { target: "z", targetIndex: 0 },
  ];
  expect(shown(...targets)).toEqual(["shop: z > a > (others)"]);
});

test.each([
  ["targets were added", [""], ["shop: a > z"]],
  ["they were taken out", ["a", "z"], ["shop: "]],
  ["no history is kept", ["", "a", "z"], ["shop: a > z > (others)"]],
])("a retired target is not a stage: %s", (_name, unkept, stages) => {
  const histories = ["a", "z", ""]
    .map((target, targetIndex) => sampleHistory({ target, targetIndex }))
    .map((it): RolloutHistory => (unkept.includes(it.target) ? { ...it, current: { ...it.current, state: "unknown" } } : it));
  expect(buildCurrentApps(histories).map((it) => `${it.name}: ${it.stages.map(({ name }) => name).join(" > ")}`)).toEqual(stages);
});

test("GitRepos of one repository and folder on different branches are stages, however the repository is spelled", () => {
  expect(
    shown(
      { gitRepo: "shop-prod", branch: "release", paths: ["shop"], repo: "git@github.com:Acme/shop.git" },
      { gitRepo: "shop-staging", branch: "main", paths: ["shop"] },
      { gitRepo: "shop-dev", branch: "next", paths: ["shop"] },
      { gitRepo: "pay", branch: "next", paths: ["pay"] },
    ),
  ).toEqual(["pay: ", "shop: dev > staging > prod"]);
});

test("a workspace for each stage names the stages", () => {
  const [prod, staging] = [{ namespace: "a-prod", branch: "v1" }, { namespace: "b-staging" }];
  expect(shown({ ...prod, isGranted: true }, { ...staging, isGranted: true })).toEqual(["shop: b-staging > a-prod"]);
});

test("a tenant's GitRepo is a stage of another namespace's app only with a grant", () => {
  const platform = [{ gitRepo: "shop-staging" }, { gitRepo: "shop-prod", branch: "prod" }];
  const tenant = { namespace: "team-a", gitRepo: "dev", branch: "dev" };
  const own = { ...tenant, gitRepo: "live", branch: "live" };
  expect(shown(...platform, tenant, own)).toEqual(["shop: staging > prod", "shop: dev > live"]);
  expect(shown(...platform, { ...tenant, isGranted: true })).toEqual(["shop: dev > staging > prod"]);
});

test("a tenant without a grant does not describe a change that the platform's history has", () => {
  const commit = sampleHistory().current.commit;
  const titled = (title: string) => [{ ...samplePastRollout(1), commit, title, pullRequests: [] }];
  const histories = [sampleHistory({ namespace: "a", rollouts: titled("Theirs") }), sampleHistory({ rollouts: titled("Ours") })];
  expect(findHistoryChanges(histories, { commit }).map((it) => it.title)).toEqual(["Ours"]);
  expect(findHistoryChanges(histories.slice(0, 1), { commit }).map((it) => it.title)).toEqual(["Theirs"]);
});

test("if the names show no order, the GitRepo with a gate comes first", () => {
  const gate = { commit: "", state: "pending", healthyForMs: 1 } as const;
  expect(shown({ gitRepo: "blue" }, { gitRepo: "green", branch: "next", gate })).toEqual(["blue: green > blue"]);
});

test.each([
  ["the same branch", {}],
  ["another repository", { branch: "next", repo: "https://github.com/acme/pay" }],
  ["another folder", { branch: "next", paths: ["pay"] }],
  ["a HelmOp", { branch: "next", gitRepo: "helmop/pay" }],
])("%s is another app", (_, other) => {
  expect(shown({}, { gitRepo: "pay", ...other })).toHaveLength(2);
});

test("unhealthy apps come first, and deleted ones last", () => {
  const having = (gitRepo: string, outcome: "failed" | "deploying") => ({
    gitRepo,
    rollouts: [samplePastRollout(1, { outcome })],
  });
  const removed = { gitRepo: "a", current: { ...sampleHistory().current, state: "removed" } } as const;
  const names = shown(removed, { gitRepo: "b" }, having("c", "deploying"), having("d", "failed"), { gitRepo: "d", target: "x" });
  expect(names.map((it) => it[0])).toEqual(["d", "c", "b", "a"]);
});
