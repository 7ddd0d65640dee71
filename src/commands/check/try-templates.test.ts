import { expect, test } from "vitest";
import { parseNotification } from "../../core/notification/schema/parse-notification.ts";
import { tryTemplates } from "./try-templates.ts";

const failedNames = (separator: string) =>
  `{"failed": [{{#each rollout.clusters.failedNames}}{{json this}}${separator}{{/each}}]}`;

/** The problem that `check` reports for a destination with this body; "" if there is none. */
function problemOf(body: string, events?: readonly string[], when?: string): string {
  const webhook = { url: "https://hooks.example.com", format: "template", body };
  const parsed = parseNotification({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "chat", namespace: "fleet-default" },
    spec: {
      destinations: [{ name: "chat", webhook, ...(events !== undefined && { events }), ...(when !== undefined && { when }) }],
    },
  });
  if (parsed.kind === "invalid") throw new Error(parsed.problems[0]?.message);
  const [problem] = tryTemplates(parsed.notification, []);
  return problem === undefined ? "" : `${problem.path.join(".")}: ${problem.message}`;
}

test("a body that is JSON until a cluster fails is found, with the event and the remedy", () => {
  expect(problemOf(failedNames(","))).toMatch(
    /^spec\.destinations\.0\.webhook\.body: Line 1, column 1: For GitRepoFailed: .* is not valid JSON\. .* with \{\{#unless @last\}\},\{\{\/unless\}\}/,
  );
  expect(problemOf(failedNames(""))).toContain("For GitRepoFailed: ");
  expect(problemOf(failedNames("{{#unless @last}},{{/unless}}"))).toBe("");
});

test("events that the destination does not subscribe to are not tried", () => {
  expect(problemOf(failedNames(","), ["GitRepoReady"])).toBe("");
});

test("events that `when` filters out are not tried", () => {
  const body = '{"first": {{pullRequests.[0].number}}}';
  expect(problemOf(body, ["GitRepoReady"])).toContain("without pull requests");
  expect(problemOf(body, ["GitRepoReady"], "pullRequests.size() > 0")).toBe("");
});

test.each([
  ['{"first": {{#with pullRequests.[0]}}{{number}}{{/with}}}', "For GitRepoReady without pull requests"],
  ['{"all": [{{#each pullRequests}}{{number}}{{#if @first}},{{/if}}{{/each}}]}', "For GitRepoReady: "],
  ['{"all": [{{#each pullRequests}}{{json title}}{{/each}}]}', "For GitRepoReady with two pull requests"],
  ['{"first": {{json pullRequests.[0].number}}}', ""],
])("%s: %s", (body, expected) => {
  expect(problemOf(body)).toContain(expected);
  expect(problemOf(body) === "").toBe(expected === "");
});

test.each([
  ['{"all": [{{#each rollout.changes.changed}}{{json name}}{{/each}}]}', "with two bundles in each list of changes"],
  ['{"removed": {{rollout.changes.removedCount}} }', "with unknown changes"],
  ['{"over": 1{{#if endsFailure}},{{/if}} }', "after a failure"],
])("%s fails only %s", (body, expected) => {
  expect(problemOf(body, ["GitRepoReady"])).toContain(expected);
});
