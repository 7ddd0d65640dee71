import { expect, test } from "vitest";
import { LookingAhead, bareGitRepo, labelledCluster, notified } from "../../../../test/support/samples/looking-ahead.ts";
import type { CoreInput } from "../../step.ts";

const hook = "destinations: [{ name: hook, webhook: { url: https://example.com } }]";
const fleet = [
  ...bareGitRepo("fleet-default/shop"),
  ...bareGitRepo("team-a/secret-plan"),
  ...labelledCluster("berlin", { env: "staging" }),
  ...labelledCluster("lisbon", { env: "prod" }),
];

function warningsOf(name: string, spec: string, objects: readonly CoreInput[] = fleet): readonly string[] {
  const player = new LookingAhead();
  player.restart(notified(name, spec), ...objects);
  expect(player.report?.problems).toEqual([]);
  return (player.report?.warnings ?? []).map((it) => `${it.code}: ${it.message}`);
}

const targets = (match: string) => `targets: [{ name: prod, match: ${match} }]`;
const pager = "webhook: { preset: pagerduty, auth: { body: { secretRef: { name: pagerduty, key: key } } } }";

test.each([
  [
    "Signalman's own namespace",
    "signalman/chat",
    hook,
    /^NothingSelected: .*signalman has no GitRepos. Apply it in the namespace of your GitRepos/,
  ],
  [
    "a typo",
    "fleet-default/chat",
    `${hook}\ngitRepos: { names: [shopp] }`,
    /^NothingSelected: .*Did you mean "shop"\? Existing GitRepos: shop.$/,
  ],
  [
    "a label that no GitRepo has",
    "/chat",
    `${hook}\ngitRepos: { selector: { matchLabels: { team: a } } }`,
    /^NothingSelected: .*Existing GitRepos: shop.$/,
  ],
  [
    "another spelling of a label",
    "fleet-default/chat",
    `${hook}\n${targets("{ clusterSelector: { matchLabels: { env: production } } }")}`,
    /^EmptyTarget: .*"env" has the values prod, staging/,
  ],
  [
    "a ClusterGroup that does not exist",
    "/chat",
    `${hook}\n${targets("{ clusterGroup: prod }")}`,
    /^EmptyTarget: .*ClusterGroup "prod" must exist/,
  ],
  ["a typo in a cluster", "/chat", `${hook}\n${targets("{ clusterName: lisboa }")}`, /^EmptyTarget: .*Did you mean "lisbon"/],
  [
    "targets as a filter",
    "fleet-default/pager",
    `destinations: [{ name: pager, ${pager} }]\n${targets("{ clusterName: lisbon }")}`,
    /^TargetsDoNotFilter: .*when: production/,
  ],
])("%s is a warning", (_, name, spec, warning) => {
  expect(warningsOf(name, spec)).toEqual([expect.stringMatching(warning)]);
});

test.each([
  ["all matches", "fleet-default/chat", `${hook}\n${targets("{ clusterName: lisbon }")}`, fleet],
  ["the fleet has no GitRepo yet", "/chat", hook, []],
  ["the workspace has no cluster that it could know", "team-a/chat", `${hook}\n${targets("{ clusterName: oslo }")}`, fleet],
  ["it is suspended", "signalman/chat", `${hook}\nsuspend: true`, fleet],
  [
    "it is only about clusters",
    "edge/chat",
    "destinations: [{ name: hook, events: [ClusterOffline], webhook: { url: https://example.com } }]",
    fleet,
  ],
  [
    "a pager has a filter beside its targets",
    "/pager",
    `destinations: [{ name: pager, when: production, ${pager.replace("name: pagerduty", "namespace: a, name: b")} }]\n${targets("{ clusterName: lisbon }")}`,
    fleet,
  ],
])("there is no warning if %s", (_, name, spec, objects) => {
  expect(warningsOf(name, spec, objects)).toEqual([]);
});

test("a GitRepo of another shard counts as selected", () => {
  const elsewhere = bareGitRepo("fleet-default/shop").flatMap((it): CoreInput[] =>
    it.kind === "fleet" && it.change.kind === "put" && it.change.record.kind === "GitRepo"
      ? [{ kind: "fleet", change: { kind: "elsewhere", gitRepo: it.change.record } }]
      : [],
  );
  expect(warningsOf("fleet-default/chat", `${hook}\ngitRepos: { names: [shop] }`, elsewhere)).toEqual([]);
});

test("the warning is cleared when the cluster is added, though it has no app yet", () => {
  const player = new LookingAhead();
  player.restart(notified("fleet-default/chat", `${hook}\n${targets("{ clusterName: oslo }")}`), ...fleet);
  player.pass(60_000);
  expect(player.report?.warnings).toHaveLength(1);
  player.pass(15_000, ...labelledCluster("oslo", {}));
  expect(player.report?.warnings).toBeUndefined();
});
