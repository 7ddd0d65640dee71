import { expect, test } from "vitest";
import { toSafeUrl } from "../../fleet/raw-value.ts";
import { createSampleMessage } from "../../message/sample-message.ts";
import { buildMessageRow } from "../../reports/comments/rollout-row.ts";
import { restoreStream, storeStream } from "./stored-stream.ts";
import { newStream } from "../stream/stream.ts";

const stream = newStream({
  notification: { kind: "Notification", namespace: "fleet-default", name: "deployments" },
  destination: "hook",
  gitRepoNamespace: "fleet-default",
  gitRepoName: "shop",
  target: "",
  subject: "",
});

test.each([
  ["https://bot:ghp_SECRET@git.example.com/shop", "https://git.example.com/shop"],
  ["ssh://git:SECRET@git.example.com/shop", "ssh://git@git.example.com/shop"],
])("the URL %s, stored by an earlier version, is cleaned like that of Fleet's object", (repo, clean) => {
  expect(toSafeUrl(repo)).toBe(clean);
  expect(restoreStream(storeStream({ ...stream, repo }))?.repo).toBe(clean);
});

test("messages stored by an earlier version lose the password, even if the stream's URL has none", () => {
  const { gitRepo, ...message } = createSampleMessage("GitRepoReady");
  const waiting = { ...message, gitRepo: { ...gitRepo, repo: "https://bot:ghp_SECRET@git.example.com/shop" } };
  const repo = "https://git.example.com/shop";
  const restored = restoreStream(storeStream({ ...stream, repo, queue: [waiting], unanswered: waiting }));
  expect(restored?.queue[0]?.gitRepo.repo).toBe(repo);
  expect(restored?.unanswered?.gitRepo.repo).toBe(repo);
});

test("a message that may have been sent is restored exactly, because it is repeated under its id", () => {
  const [pullRequest] = createSampleMessage("GitRepoReady").pullRequests;
  const title = "Log in as http://demo@localhost:3000";
  const message = createSampleMessage("GitRepoReady", {
    pullRequests: pullRequest === undefined ? [] : [{ ...pullRequest, title }],
  });
  const stored = storeStream({ ...stream, repo: message.gitRepo.repo, queue: [message] });
  expect(restoreStream(stored)?.queue).toEqual([message]);
});

/** As it was stored on 2026-12-17, once a and b had been deployed, and c had failed. */
const earlier = `{"identity":{"notification":{"kind":"Notification","namespace":"fleet-default","name":"deployments"},"destination":"commitStatus","gitRepoNamespace":"fleet-default","gitRepoName":"shop","target":"","subject":""},"gitRepoUid":"uid-shop","repo":"https://github.com/acme/shop.git","destinationType":"commitStatus","markName":"fleet/fleet-default/shop","account":null,"orphanedMs":0,"orphanedFor":"","origin":"a","acknowledged":{"epoch":0,"commit":"c","event":"GitRepoFailed","attempt":"c/3/0","rolledBackFrom":""},"possible":[],"deployed":"b","readyAttempt":"b/2/0","replaced":[],"sequence":4,"queue":[],"unanswered":null,"shownText":"failure Fleet could not apply this commit: invalid fleet.yaml","row":null,"deployedRow":null,"dropped":0,"lastSentMs":1240000,"lastError":"","rollout":"","revision":4}`;

test("the deployed commit is restored from an earlier version's data, so that a rollback can revise it", () => {
  expect(restoreStream(earlier)?.journal.commits).toEqual([
    { commit: "b", outcome: "ran", shows: "ended" },
    { commit: "c", outcome: "failed", shows: "ended" },
  ]);
});

test("a stream is restored even if a later version stored an unknown orphan reason", () => {
  const later = storeStream({ ...stream, sequence: 7, orphanedFor: "suspended" }).replace('"suspended"', '"postponed"');
  expect(restoreStream(later)).toMatchObject({ sequence: 7, orphanedFor: "" });
});

test("a 'Removed' row is not stored, because the stored format has no such state", () => {
  const row = { ...buildMessageRow(createSampleMessage("GitRepoReady")), state: "removed" } as const;
  expect(restoreStream(storeStream({ ...stream, sequence: 7, row }))).toMatchObject({ sequence: 7, row: null });
});
