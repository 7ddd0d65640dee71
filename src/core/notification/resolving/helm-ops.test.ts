import { describe, expect, test } from "vitest";
import { clusterNotification, codesOf, notification, rulesOf } from "../../../../test/modules/notifications/make-notification.ts";

const destinations = `
destinations:
- { name: chat, webhook: { url: "https://hooks.example.com" } }
- { name: status, github: { commitStatus: {} } }
`;
const reported = (spec: string, name: string, labels = {}) =>
  rulesOf([notification(`${spec}${destinations}`)], { name, labels }).map((it) => it.destination);

describe("which Notifications report a HelmOp", () => {
  test("none that selects only GitRepos", () => {
    expect(reported("", "helmop/shop")).toEqual([]);
    expect(reported('gitRepos: { names: ["*"] }', "helmop/shop")).toEqual([]);
  });

  test("one that selects HelmOps, by webhooks only; its GitRepos are reported as before", () => {
    expect(reported("helmOps: {}", "helmop/shop")).toEqual(["chat"]);
    expect(reported("helmOps: {}", "shop")).toEqual(["chat", "status"]);
  });

  test("by name and labels", () => {
    const spec = 'helmOps: { names: ["shop*"], selector: { matchLabels: { team: shop } } }';
    expect(reported(spec, "helmop/shop", { team: "shop" })).toEqual(["chat"]);
    expect(reported(spec, "helmop/pay", { team: "shop" })).toEqual([]);
    expect(reported(spec, "helmop/shop")).toEqual([]);
  });

  test("a ClusterNotification by namespaces too", () => {
    const spec = `helmOps: { namespaces: ["team-*"] }${destinations}`;
    const namespaces = ["team-a", "fleet-default"].map((namespace) => {
      return rulesOf([clusterNotification(spec)], { name: "helmop/shop", namespace, labels: {} }).length;
    });
    expect(namespaces).toEqual([1, 0]);
  });
});

test("selecting HelmOps without a webhook is a problem, unless a ClusterNotification has one", () => {
  const own = notification("helmOps: {}\ndestinations: [{ name: status, github: { commitStatus: {} } }]");
  expect(codesOf([own])).toEqual(["UnusedField spec.helmOps"]);
  expect(codesOf([own, clusterNotification(destinations)])).toEqual([]);
  expect(codesOf([notification(`helmOps: {}${destinations}`)])).toEqual([]);
});
