import { expect, test } from "vitest";
import {
  clusterNotification,
  codesOf,
  gitRepo,
  notification,
  rulesOf,
} from "../../../../test/modules/notifications/make-notification.ts";
import type { Rule } from "../rule.ts";
import { createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";

const at = (path: string) => `url: "https://example.com/${path}"`;
const token = (fields: string) => `auth: { bearer: { secretRef: { key: k, ${fields} } } }`;
const upper = clusterNotification(`destinations:
- { name: d, events: [GitRepoReady, ClusterOffline], overridable: [webhook.timeout], webhook: { ${at("all")}, ${token("name: all, namespace: x")} } }`);
const forShop = "gitRepos: { names: [shop] }";
const hook = (fields: string) => `destinations: [{ name: d, webhook: { ${fields} } }]`;

function override(name: string, lines: readonly string[], namespace = "fleet-default") {
  return notification(["overrides: deployments", ...lines].join("\n"), { name, namespace });
}

/** `METHOD path Secret` of each rule. */
function shown(rules: readonly Rule[]): readonly string[] {
  return rules.flatMap(({ config }) => {
    if (config.type !== "webhook") return [];
    return `${config.method} ${new URL(config.url).pathname} ${"secret" in config.auth ? config.auth.secret.name : "-"}`;
  });
}

test.each([
  ["deployments", "a", []],
  ["z", "a", ["gitRepos: {}"]],
  ["z", "deployments", ['gitRepos: { names: ["*"] }']],
])("the workspace's override %s applies between the default and %s", (wide, narrow, selection) => {
  const all = [
    override(narrow, [forShop, hook("method: PUT")]),
    override(wide, [...selection, hook(`${at("ours")}, ${token("name: ours")}`)]),
    upper,
  ];
  const resolution = resolveRules(all);
  expect([resolution.problems, resolution.getRules(gitRepo()).problems]).toEqual([[], []]);
  expect(shown(rulesOf(all))).toEqual(["PUT /ours ours"]);
  expect(shown(rulesOf(all, { name: "pay" }))).toEqual(["POST /ours ours"]);
  expect(shown(resolution.getClusterRules("fleet-default"))).toEqual(["POST /ours ours"]);
  expect(shown(rulesOf(all, { namespace: "fleet-local" }))).toEqual(["POST /all all"]);
});

test.each([
  ["a", "b"],
  ["deployments", "a"],
])("%s wins over %s in any order, and the loser keeps only what it adds", (winner, loser) => {
  const added = `destinations: [{ name: d, suspend: true }, { name: more, webhook: { ${at("more")} } }]`;
  const all = [upper, override(winner, [forShop, hook(at("won"))]), override(loser, [forShop, added])];
  for (const order of [all, all.toReversed()])
    expect(shown(rulesOf(order).filter((it) => !it.suspended))).toEqual(["POST /won -", "POST /more -"]);
});

test("an override without a default sends nothing, and reports a problem", () => {
  const all = [notification(hook(at("all")), { namespace: "other" }), override("a", [hook(at("own"))])];
  expect([rulesOf(all), codesOf(all)]).toEqual([[], ["NothingToOverride spec.overrides"]]);
});

test("an override waits while its default is invalid", () => {
  const resolution = resolveRules([override("a", [hook(at("own"))])], {}, [upper.identity]);
  expect(resolution.getRules(gitRepo()).rules.map((it) => it.suspended)).toEqual([true]);
  expect(resolution.problems.map((it) => it.problem.message)).toEqual([expect.stringContaining("is invalid")]);
});

test("an override of one GitRepo gets the events of clusters only for a destination that has none", () => {
  const asking = (name: string) => `{ name: ${name}, events: [ClusterOffline], webhook: { ${at(name)} } }`;
  const all = [upper, override("a", [forShop, `destinations: [${asking("d")}, ${asking("more")}]`])];
  expect(shown(resolveRules(all).getClusterRules("fleet-default"))).toEqual(["POST /all all", "POST /more -"]);
});

test.each([
  ["timeout: 5s", "timeout: 6s", "POST /all all", []],
  ["method: PUT", "timeout: 6s", "PUT /all -", ["wide"]],
  ["timeout: 5s", "method: PUT", "PUT /all -", ["narrow"]],
  [at("own"), at("all"), "POST /all -", []],
  [token("name: own"), "method: PUT", "PUT /all own", []],
])("a tenant with %s above %s sends %s", (wide, narrow, sent, warned) => {
  const all = [upper, override("wide", [hook(wide)], "team"), override("narrow", [forShop, hook(narrow)], "team")];
  const resolution = resolveRules(all, { policy: createRepositoryPolicy([]) });
  expect(shown(resolution.getRules(gitRepo({ namespace: "team" })).rules)).toEqual([sent]);
  expect(resolution.problems.map((it) => it.notification.name)).toEqual(warned);
});

test("targetsFrom has the stages of the workspace's override, and not those of one GitRepo's", () => {
  const stage = (name: string) => `targets: [{ name: ${name}, match: { clusterName: ${name} } }]`;
  const chat = notification(`targetsFrom: deployments\n${hook(at("chat"))}`, { name: "chat" });
  const rules = rulesOf([upper, override("a", [stage("prod")]), override("b", [forShop, stage("dev")]), chat]);
  expect(rules.filter((it) => it.notification.name === "chat").map((it) => it.target)).toEqual(["prod", ""]);
});
