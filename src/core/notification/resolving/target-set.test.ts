import { describe, expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { createRepositoryPolicy } from "./repository-policy.ts";
import { resolveRules } from "./resolve.ts";
import { traceRule } from "./trace-rule.ts";

const policy = createRepositoryPolicy([{ namespace: "granted", repository: "acme/shop" }]);
const urlSecretRef = { namespace: "signalman", name: "platform-secret", key: "url" };
const slack = { webhook: { preset: "slack", urlSecretRef } };
const teams = { webhook: { preset: "teams", urlSecretRef } };
const status = { github: { commitStatus: {} } };
const [none, body] = [{ overridable: [] }, { overridable: ["webhook.body"] }];
const unchanged = { suspend: false };
const rewritten = [{ name: "chat", webhook: { body: "{}" } }];

/** The platform's entries for one destination. */
interface Entries {
  readonly spec: object;
  readonly prod?: object;
  readonly dev?: object;
}

function resolve(
  { spec, prod = unchanged, dev = unchanged }: Entries,
  namespace: string,
  override: object = { destinations: rewritten },
) {
  const targets = Object.entries({ prod, dev }).map(([name, entry]) => ({
    name,
    match: { clusterName: name },
    destinations: [{ name: "chat", ...entry }],
  }));
  const levels = [
    clusterNotification(JSON.stringify({ destinations: [{ name: "chat", ...spec }], targets })),
    notification(JSON.stringify(override), { namespace }),
  ];
  const resolution = resolveRules(levels, { policy });
  const { rules } = resolution.getRules(gitRepo({ namespace }));
  const withSecret = rules.filter((it) => JSON.stringify(it.config).includes(urlSecretRef.name)).map((it) => it.target);
  return { levels, rules, withSecret, problems: resolution.problems.map((it) => it.problem) };
}

describe("the targets in which a tenant with another body keeps the platform's URL", () => {
  test.each<[string, Entries, string[]]>([
    ["no list", { spec: slack, prod: teams }, []],
    ["a target with another preset", { spec: { ...slack, ...none }, prod: teams }, []],
    ["a target with another type", { spec: { ...status, ...none }, prod: teams }, []],
    ["a list in one target", { spec: slack, prod: none }, []],
    ["lists in two targets", { spec: slack, prod: none, dev: body }, ["dev"]],
    ["a target that opens the body", { spec: { ...slack, ...none }, dev: body }, ["dev"]],
    ["a target that closes the body", { spec: { ...slack, ...body }, prod: none, dev: teams }, [""]],
    ["a body that is open in one target", { spec: slack, dev: body }, ["dev"]],
  ])("%s", (_, entries, expected) => {
    expect(resolve(entries, "granted").withSecret).toEqual(expected);
    expect(resolve(entries, "team-a").withSecret).toEqual(expected);
  });
});

test("a tenant does not avoid a target's list with a target of its own", () => {
  const targets = [{ name: "own", match: { clusterName: "other" }, destinations: rewritten }];
  const { withSecret, problems } = resolve({ spec: slack, prod: none }, "granted", { targets });
  expect(withSecret).toEqual(["prod", "dev", ""]);
  expect(problems).toMatchObject([{ code: "SecretNotInherited", path: ["spec", "targets", 0, "destinations", 0] }]);
});

test("the platform's namespaces are not limited", () => {
  expect(resolve({ spec: { ...slack, ...none }, prod: teams }, "fleet-default").withSecret).toEqual(["prod", "dev", ""]);
});

test("the trace shows the credentials that a target with another preset withholds", () => {
  const prod = { webhook: { preset: "teams", url: "https://example.com", auth: { bearer: { secretRef: urlSecretRef } } } };
  const { rules, levels } = resolve({ spec: { ...slack, ...none }, prod }, "granted");
  const traces = rules.map((it) => traceRule(it, levels));
  expect(rules.map((it) => it.target)).toEqual(["prod"]);
  expect(traces.flatMap((it) => it.notInherited).map((it) => it.field)).toEqual([["webhook", "auth"]]);
  expect(JSON.stringify(traces.map((it) => it.fields))).not.toContain(urlSecretRef.name);
});
