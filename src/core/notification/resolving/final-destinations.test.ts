import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification, rulesOf } from "../../../../test/modules/notifications/make-notification.ts";
import { resolveRules } from "./resolve.ts";

const namespace = "team-a";
const chat = '{ name: chat, webhook: { url: "https://hooks.example.com" } }';
const gate = "{ name: gate, final: true, github: { commitStatus: { healthyFor: 2h } } }";
const platform = clusterNotification(
  `{ destinations: [${gate}, ${chat}], targets: [{ name: prod, match: { clusterName: a } }] }`,
);
const other = "destinations: [{ name: chat, order: every }]";
const gatesOf = (...all: Parameters<typeof rulesOf>[0]) => rulesOf(all, { namespace }).filter((it) => it.destination === "gate");

test.each([
  ["destinations: [{ name: gate, github: { commitStatus: { healthyFor: 1s } } }]", "destinations.0"],
  ["destinations: [{ name: gate, suspend: true }]", "destinations.0"],
  ["destinations: [{ name: gate, events: [GitRepoReady] }]", "destinations.0"],
  ["destinations: [{ name: gate, github: { checkRun: {} } }]", "destinations.0"],
  [`${other}, suspend: true`, "suspend"],
  [`${other}, timing: { settle: 0s }`, "timing"],
  [`${other}, modified: ignore`, "modified"],
  [`${other}, maxOffline: 5`, "maxOffline"],
  [`${other}, targets: [{ name: prod, match: { clusterName: b } }]`, "targets.0.match"],
  [`${other}, targets: [{ name: sick, match: { clusterName: c } }]`, "targets.0.match"],
  [`${other}, targets: [{ name: prod, suspend: true }]`, "targets.0.suspend"],
  [`${other}, targets: [{ name: prod, destinations: [{ name: gate, suspend: true }] }]`, "targets.0.destinations.0"],
])("a final gate is the same with and without the override { %s }, which gets a problem", (spec, path) => {
  const override = notification(`{ ${spec} }`, { namespace });
  expect(gatesOf(platform, override)).toEqual(gatesOf(platform));
  expect(gatesOf(platform)).toHaveLength(2);
  const { problems } = resolveRules([platform, override]).getRules(gitRepo({ namespace }));
  expect(problems.map((it) => [it.notification, it.problem.code, it.problem.path.join(".")])).toEqual([
    [override.identity, "FinalDestination", `spec.${path}`],
  ]);
});

test("the other destinations can be overridden, without a problem", () => {
  const { rules, problems } = resolveRules([platform, notification(other, { namespace })]).getRules(gitRepo({ namespace }));
  expect([rules.find((it) => it.destination === "chat")?.order, problems]).toEqual(["every", []]);
});

test("an override that was never valid mutes nothing", () => {
  const resolution = resolveRules([platform], {}, [{ kind: "Notification", namespace, name: "deployments" }]);
  const active = resolution.getRules(gitRepo({ namespace })).rules.filter((it) => !it.suspended);
  expect(active.map((it) => it.destination)).toEqual(["gate", "gate", "chat", "chat"]);
});

test("a target's destination can be final, and a Notification's cannot", () => {
  const inTarget = clusterNotification(
    `{ destinations: [${chat}], targets: [{ name: prod, match: { clusterName: a }, destinations: [${gate}] }] }`,
  );
  const override = notification("destinations: [{ name: gate, github: { commitStatus: { healthyFor: 1s } } }]", { namespace });
  expect(gatesOf(inTarget, override)).toEqual(gatesOf(inTarget));
  expect(() => notification(`destinations: [${gate}]`)).toThrow(/UnknownField/);
});

const older = { namespace, name: "mine", created: "2020-01-01T00:00:00Z" };

test("a final status keeps its context against an older Notification", () => {
  const final = clusterNotification("destinations: [{ name: final, final: true, github: { commitStatus: {} } }]");
  const own = notification("destinations: [{ name: own, github: { commitStatus: {} } }]", older);
  expect(rulesOf([final, own], { namespace }).map((it) => it.destination)).toEqual(["final"]);
});

test.each([
  ["another GitRepo names it", "mine", "{ context: gate/team-a/shop }", ["ContextNotAllowed"]],
  ["its GitRepo drops the label", "shop", "{ healthyFor: 1s }", ["ContextNotAllowed"]],
  ["a GitRepo that is not selected by name has a gate of its own", "blog", "{ healthyFor: 1s }", []],
])("the context of a final gate, if %s", (_, name, commitStatus, codes) => {
  const selecting = clusterNotification(
    `{ gitRepos: { names: [shop], selector: { matchLabels: { gated: "yes" } } }, destinations: [${gate}] }`,
  );
  const own = notification(`destinations: [{ name: own, github: { commitStatus: ${commitStatus} } }]`, older);
  const { rules, problems } = resolveRules([selecting, own]).getRules(gitRepo({ namespace, name }));
  expect([rules.length, problems.map((it) => it.problem.code)]).toEqual([1 - codes.length, codes]);
});
