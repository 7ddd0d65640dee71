import { expect, test } from "vitest";
import { notification } from "../../../test/notifications/make-notification.ts";
import { sampleTrials } from "./sample-trials.ts";

const template = (body: string) => `webhook: { url: "https://hooks.example.com", format: template, body: '${body}' }`;

test.each([
  ['webhook: { url: "https://hooks.example.com" }', true],
  [template('{"over": {{json endsFailure}} }'), true],
  [`when: endsFailure, ${template("{}")}`, true],
  [template('{"text": {{json summary}} }'), undefined],
])("the sample success for { %s } is a recovery: %s", (fields, endsFailure) => {
  const { trials } = sampleTrials([notification(`destinations: [{ name: chat, ${fields} }]`)], "GitRepoReady");
  expect(trials.map((it) => it.message.endsFailure)).toEqual([endsFailure]);
});
