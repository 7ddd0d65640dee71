import { expect, test } from "vitest";
import { notification } from "../../../test/modules/notifications/make-notification.ts";
import { buildSampleTestMessages } from "./sample-test-messages.ts";

const template = (body: string) => `webhook: { url: "https://hooks.example.com", format: template, body: '${body}' }`;

test.each([
  ['webhook: { url: "https://hooks.example.com" }', true],
  [template('{"over": {{json endsFailure}} }'), true],
  [`when: endsFailure, ${template("{}")}`, true],
  [template('{"text": {{json summary}} }'), undefined],
])("the sample success for { %s } is a recovery: %s", (fields, endsFailure) => {
  const { tests } = buildSampleTestMessages([notification(`destinations: [{ name: chat, ${fields} }]`)], "GitRepoReady");
  expect(tests.map((it) => it.message.endsFailure)).toEqual([endsFailure]);
});

test("a filter that misspells a target gets a note", () => {
  const destinations = `destinations: [{ name: chat, when: 'stage == "prod"', ${template("{}")} }]`;
  const written = notification(`targets: [{ name: production, match: { clusterGroup: a } }]\n${destinations}`);
  expect(buildSampleTestMessages([written], "GitRepoReady").notes).toEqual([
    expect.stringContaining('Did you mean "production"?'),
  ]);
});
