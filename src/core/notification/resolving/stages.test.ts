import { expect, test } from "vitest";
import { clusterNotification, gitRepo, notification } from "../../../../test/modules/notifications/make-notification.ts";
import { resolveRules } from "./resolve.ts";

const prod = "targets: [{ name: prod, match: { clusterGroup: prod } }]";
/** The settle time shows whose targets were chosen. */
const spec = (seconds: number, rest = "") =>
  `timing: { settle: ${seconds}s }\ndestinations: [{ name: history, history: {} }]\n${rest}`;

test.each([
  ["the one with the most targets", [clusterNotification(spec(2), { name: "a" }), notification(spec(1, prod), { name: "b" })]],
  ["one that lists them", [notification(spec(2, "targetsFrom: b"), { name: "a" }), notification(spec(1, prod), { name: "b" })]],
  ["a ClusterNotification", [notification(spec(2), { name: "a" }), clusterNotification(spec(1), { name: "b" })]],
  ["the first by name", [notification(spec(2), { name: "b" }), notification(spec(1), { name: "a" })]],
])("the gauge's targets come from %s", (_, notifications) => {
  for (const all of [notifications, notifications.toReversed()])
    expect(resolveRules(all).getFinestTargets(gitRepo()).targets[0]?.timing.settleMs).toBe(1_000);
});

test.each([
  ["fleet-default", false],
  ["team", true],
])("the targets of a Notification in %s are a tenant's: %s", (namespace, isOfTenant) => {
  const { lists } = resolveRules([notification(spec(1, prod), { namespace })]).getStageSources(gitRepo({ namespace }));
  expect(lists.map((it) => it.isOfTenant)).toEqual([isOfTenant]);
});
