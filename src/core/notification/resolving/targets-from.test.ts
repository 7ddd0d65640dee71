import { expect, test } from "vitest";
import { clusterNotification, codesOf, notification, rulesOf } from "../../../../test/modules/notifications/make-notification.ts";
import type { Notification } from "../schema/notification.ts";

const stages = `
destinations: [{ name: status, github: { commitStatus: {} } }]
targets:
- { name: dev, match: { clusterName: dev-1 } }
- name: prod
  match: { clusterGroup: prod }
  timing: { settle: 1m }
  destinations: [{ name: environment, github: { deployment: { environment: production } } }]`;
const chat = (rest = "") =>
  notification(`targetsFrom: deployments\ndestinations: [{ name: chat, webhook: { url: "https://x.example" } }]\n${rest}`, {
    name: "chat",
  });
const rulesOfChat = (all: readonly Notification[]) => rulesOf(all).filter((it) => it.notification.name === "chat");
const shown = (all: readonly Notification[]) =>
  rulesOfChat(all).map((it) => `${it.destination} ${it.target} ${it.timing.settleMs / 1_000}`);

test.each([notification, clusterNotification])("takes the targets and their timing, but not their destinations (%#)", (make) => {
  const all = [make(stages), chat()];
  expect(shown(all)).toEqual(["chat dev 15", "chat prod 60", "chat  15"]);
  expect(codesOf(all)).toEqual([]);
});

test("an own entry changes the target of its name, and needs no match", () => {
  const all = [notification(stages), chat("targets: [{ name: prod, timing: { settle: 2m } }]")];
  expect(shown(all)).toEqual(["chat dev 15", "chat prod 120", "chat  15"]);
  expect(codesOf(all)).toEqual([]);
});

test.each([
  ["is missing", []],
  ["is another tenant's", [notification(stages, { namespace: "team-b" })]],
  ["has no targets", [notification("destinations: [{ name: history, history: {} }]")]],
])("if the other Notification %s, that is a problem, and all clusters are reported together", (_, others) => {
  const all = [...others, chat()];
  expect(shown(all)).toEqual(["chat  15"]);
  expect(codesOf(all)).toEqual(["MissingField spec.targetsFrom"]);
});
