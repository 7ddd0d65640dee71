import { expect, test } from "vitest";
import { checkSource, getValidNotification } from "../check/check-source.ts";
import { buildSampleTestMessages } from "../render/sample-test-messages.ts";
import { isolateTestMessage } from "./isolate.ts";

test("a test deployment has its own environment, because GitHub shows the newest deployment as active", () => {
  const text = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments, namespace: fleet-default }
spec:
  destinations:
    - { name: named, github: { deployment: { environment: "{{gitRepo.name}}" } } }
    - { name: unnamed, github: { deployment: {} } }
`;
  const notifications = checkSource({ file: "-", text }).notifications.map(getValidNotification);
  const { tests } = buildSampleTestMessages(
    notifications.filter((it) => it !== null),
    "GitRepoReady",
  );
  const sent = tests.map((it) => isolateTestMessage(it, 0));
  expect(sent.map(({ rule, stream }) => [rule.config, stream])).toMatchObject([
    [
      { type: "deployment", environment: "trial/{{gitRepo.name}}" },
      "trial/Notification/fleet-default/deployments/named:fleet-default/shop:",
    ],
    // Named like a status, which has the instance's name in it.
    [{ type: "deployment", environment: "" }, "trial/Notification/fleet-default/deployments/unnamed:fleet-default/shop:"],
  ]);
});
