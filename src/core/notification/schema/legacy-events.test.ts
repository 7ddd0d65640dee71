import { expect, test } from "vitest";
import { parse } from "yaml";
import { parseNotification } from "./parse-notification.ts";
import { formatProblem } from "./problem.ts";

const events = ["GitRepoReady", "GitRepoFailed"];
const webhook = { url: "https://hooks.example.com" };
const notification = (destination: object) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name: "deployments", namespace: "fleet-default" },
  spec: {
    destinations: [{ name: "chat", webhook, ...destination }],
    targets: [{ name: "prod", match: { clusterName: "a" }, destinations: [{ name: "chat", ...destination }] }],
  },
});

test.each(["events", "on", "true"])("%s, as a released version may have stored it, is read as `events`", (name) => {
  expect(parseNotification(notification({ [name]: events }))).toEqual(parseNotification(notification({ events })));
  expect(parseNotification(notification({ [name]: events }))).toMatchObject({
    kind: "valid",
    notification: { spec: { destinations: [{ events }], targets: [{ destinations: [{ events }] }] } },
  });
});

test("an unquoted `on` is read as `events` under YAML 1.1 too", () => {
  const yaml = "on: [GitRepoReady]";
  expect(parse(yaml, { version: "1.1" })).not.toHaveProperty("on");
  for (const version of ["1.1", "1.2"] as const) {
    const parsed = parseNotification(notification(parse(yaml, { version }) as object));
    expect(parsed).toMatchObject({ notification: { spec: { destinations: [{ events: ["GitRepoReady"] }] } } });
  }
});

test("a problem uses the field name that the author wrote", () => {
  const parsed = parseNotification(notification({ on: ["GitRepoDone"] }));
  const reported = parsed.kind === "invalid" ? parsed.problems.map(formatProblem) : [];
  expect(reported).toEqual([
    expect.stringMatching(/^spec\.destinations\[0\]\.on\[0\]: Unknown event "GitRepoDone"/),
    expect.stringMatching(/^spec\.targets\[0\]\.destinations\[0\]\.on\[0\]: /),
  ]);
});
