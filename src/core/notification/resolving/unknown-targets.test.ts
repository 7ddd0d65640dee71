import { expect, test } from "vitest";
import { clusterNotification, notification } from "../../../../test/modules/notifications/make-notification.ts";
import type { NotificationIdentity } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { formatProblem } from "../schema/problem.ts";
import { resolveRules } from "./resolve.ts";

const hook = (when: string, more = "") => `{ name: hook, when: '${when}', ${more} webhook: { url: "https://x.example" } }`;
const pager = (when = 'target.name == "prod"', more = "") => `destinations: [${hook(when, more)}]\n`;
const targets = (...names: readonly string[]) =>
  `targets: [${names.map((it) => `{ name: ${it}, match: { clusterGroup: ${it} } }`).join()}]\n`;
const history = "destinations: [{ name: history, history: {} }]\n";
const warnings = (all: readonly Notification[], invalid: readonly NotificationIdentity[] = []) =>
  resolveRules(all, {}, invalid).warnings.map((it) => formatProblem(it.problem));
const unknown = (...args: Parameters<typeof warnings>) => warnings(...args).map((it) => /never "(.*?)"/.exec(it)?.[1]);

test.each([
  ['target.name == "prod"', []],
  ['target.name == ""', []],
  ['target.name == "Prod"', ["Prod"]],
  ['"production" == target.name', ["production"]],
  ['target.name != "test"', ["test"]],
  ['!(target.name in ["dev", "qa", "live"])', ["qa", "live"]],
  ['target["name"] == "qa"', ["qa"]],
  ['pullRequests.exists(it, it.number > 1 && target.name == "qa")', ["qa"]],
  ['[gitRepo].exists(target, target.name == "shop")', []],
  ['gitRepo.name == "target.name" || target.name == gitRepo.name || target.name.startsWith("q")', []],
])("among dev and prod, %s names the unknown targets %j", (when, expected) => {
  expect(unknown([notification(pager(when) + targets("dev", "prod"))])).toEqual(expected);
});

test("the warning has the location, the name, the allowed names and the remedy", () => {
  expect(
    warnings([notification(pager('target.name == "Prod"') + targets("dev", "prod")), notification(pager(), { name: "b" })]),
  ).toEqual([
    'spec.destinations[0].when: Line 1, column 16: target.name is never "Prod": no target has that name. Did you mean "prod"? Use a target name ("dev" or "prod"), or use stage == "prod", which also matches stages derived from labels and names.',
    'spec.destinations[0].when: Line 1, column 16: target.name is never "prod": no target has that name. There are no targets, so it is always "". Add the target, or use stage == "prod", which also matches stages derived from labels and names.',
  ]);
});

test("a target's destinations and a follow-up's requests are checked too", () => {
  const followUp = `remember: { id: answer.id }, followUp: { requests: [{ when: 'target.name == "qa"' }] }`;
  const own = notification(
    `destinations: [{ name: chat, webhook: { url: "https://x.example", ${followUp} } }]
targets: [{ name: dev, match: { clusterGroup: dev }, destinations: [${hook('target.name == "qa"')}] }]`,
  );
  expect(warnings([own]).map((it) => it.split(":", 1)[0])).toEqual([
    "spec.destinations[0].webhook.followUp.requests[0].when",
    "spec.targets[0].destinations[0].when",
  ]);
});

const taking = notification(`${pager()}targetsFrom: stages`);
const stages = (name: string) => notification(history + targets(name), { name: "stages" });

test.each([
  ["the ClusterNotification has it", [notification(pager()), clusterNotification(history + targets("prod"))], []],
  ["that has another", [notification(pager()), clusterNotification(history + targets("dev"))], ["prod"]],
  ["an override adds it", [clusterNotification(pager()), notification(targets("prod"))], []],
  ["an override cannot add it", [clusterNotification(pager(undefined, "final: true,")), notification(targets("prod"))], ["prod"]],
  ["only a stranger has it", [notification(pager()), notification(history + targets("prod"), { namespace: "team-b" })], ["prod"]],
  ["targetsFrom gives it", [taking, stages("prod")], []],
  ["targetsFrom gives another", [taking, stages("dev")], ["prod"]],
  ["targetsFrom finds nothing", [taking], []],
  [
    "the level above takes it",
    [
      notification(pager()),
      clusterNotification(`${history}targetsFrom: stages`),
      clusterNotification(history + targets("prod"), { name: "stages" }),
    ],
    [],
  ],
])("a target may come from elsewhere: %s", (_, all, expected) => {
  expect(unknown(all)).toEqual(expected);
});

test("there is no warning while a Notification that may have the target is invalid", () => {
  const above = (name: string) => [{ kind: "ClusterNotification", namespace: "", name }] as const;
  expect(unknown([notification(pager())], above("deployments"))).toEqual([]);
  expect(unknown([taking, stages("dev")], above("stages"))).toEqual([]);
});

test("a ClusterNotification does not list the targets of tenants", () => {
  expect(warnings([clusterNotification(pager() + targets("dev")), notification(targets("secret"))])).toEqual([
    expect.stringContaining('name ("dev")'),
  ]);
});
