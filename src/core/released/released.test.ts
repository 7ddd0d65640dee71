import { expect, test } from "vitest";
import { type Cause, mentionsEditedFields, parseCause, parseFailureMessage, serializeCause } from "./cause.ts";
import { parseDeployedWith, formatDeployedWith, isGatePassedText, formatGatePassed } from "./status-texts.ts";

// Released versions write and read these texts. Do not change one to make a test pass.

const web = { name: "web", isCrashing: true };

test.each<[string, Cause]>([
  ["shop-web: field is immutable", { bundle: "shop-web", text: "field is immutable" }],
  [
    "on c7, shop-web: not ready since 12:03 UTC: Deployment shop/web: new Pods are not ready",
    { cluster: "c7", bundle: "shop-web", notReady: { since: "12:03" }, text: "Deployment shop/web: new Pods are not ready" },
  ],
  [
    "shop: web crashes: exit code 1, 4 restarts (seen on berlin)",
    { bundle: "shop", workload: web, text: "exit code 1", restarts: 4, seenOn: "berlin" },
  ],
  ["waiting for shop-db, queue", { awaited: ["shop-db", "queue"], text: "" }],
  [
    "see fleet-agent's log: the change is not applied (bundle shop-web, cluster c7): timeout",
    { overdue: "see fleet-agent's log: the change is not applied", bundle: "shop-web", cluster: "c7", text: "timeout" },
  ],
  [
    "Fleet uninstalled a, b, c and 2 more before this error: no such path",
    { uninstalled: { names: ["a", "b", "c"], more: 2 }, text: "no such path" },
  ],
])("a cause is stored as %j", (text, cause) => {
  expect(serializeCause(cause)).toBe(text);
  expect(parseCause(text)).toEqual(cause);
});

test("a row's error begins with its bundle, and an edit names its fields", () => {
  const message = "Deployment shop/web differs in spec.replicas";
  expect(parseFailureMessage(`shop-web: ${message}`)).toEqual({ bundle: "shop-web", message });
  expect([message, "Deployment shop/web is missing"].map(mentionsEditedFields)).toEqual([true, false]);
});

test("wait parses the status texts of all released versions", () => {
  expect([formatDeployedWith("1d0c3e2"), formatGatePassed("1h", "3/3 clusters")]).toEqual([
    "Deployed with 1d0c3e2",
    "Healthy for 1h on 3/3 clusters",
  ]);
  expect(parseDeployedWith("Deployed with 1d0c3e2 to 3/3 clusters")).toBe("1d0c3e2");
  expect(isGatePassedText("Healthy for 1h on 3/3 clusters")).toBe(true);
});
