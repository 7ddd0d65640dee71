import { expect, test } from "vitest";
import { createSampleMessage } from "../message/sample-message.ts";
import { buildMessageRow } from "../reports/comments/rollout-row.ts";
import { isOnlyReworded } from "../delivery/stream/received.ts";
import { newStream } from "../delivery/stream/stream.ts";
import { hasUnsanitizedError } from "./stream-errors.ts";
import { restoreStream, storeStream } from "../delivery/storage/stored-stream.ts";
import { toWaitingDetail } from "../message/comment/comment-row.ts";

const error = 'ConfigMap "web": metadata.labels: "zq7": must be no more than 63 characters';
const sample = createSampleMessage("GitRepoFailed");
const message = {
  ...sample,
  rollout: {
    ...sample.rollout,
    failure: { kind: "cluster", message: error, clusters: [{ cluster: "c1", bundle: "shop-web", message: error }] },
    waitingFor: [{ code: "ErrApplied", cluster: "c1", bundle: "shop-web", message: error, sinceMs: 0 }],
  },
  forHistory: { title: "", author: "", error: `shop-web on c1:\n${error}` },
} as const;
const detail = toWaitingDetail({
  prefix: "0/1 clusters ready, 1 failing",
  names: ["c1"],
  cause: { bundle: "shop-web", text: error },
});
const row = { ...buildMessageRow(message), failed: 1, detail };
const identity = {
  notification: { kind: "Notification", namespace: "fleet-default", name: "all" },
  destination: "hook",
  gitRepoNamespace: "fleet-default",
  gitRepoName: "shop",
  target: "",
  subject: "",
} as const;
const shownText = `failure 1/1 clusters failed: c1: shop-web: ${error}`;
const stored = storeStream({
  ...newStream(identity),
  destinationType: "commitStatus",
  shownText,
  queue: [message],
  unanswered: message,
  row,
  deployedRow: row,
});

test("an earlier version's messages and rows lose the value, and keep field and cause", () => {
  const former = stored.replace(',"errorsRead":true', "");
  const stream = restoreStream(former);
  expect(hasUnsanitizedError(former)).toBe(true);
  expect(JSON.stringify(stream)).not.toContain("zq7");
  expect(isOnlyReworded(stream!, "failure 1/1 clusters failed"), "the status is written again").toBe(false);
  expect(stream?.row?.failureMessage).toBe(`shop-web: ${error.replace("zq7", "[withheld]")}`);
  expect(stream?.queue[0]?.rollout.failure?.message).toBe(error.replace("zq7", "[withheld]"));
});

test("this version's errors were filtered when they arrived, so a value that is not from a Secret stays", () => {
  expect(hasUnsanitizedError(stored)).toBe(false);
  expect(restoreStream(stored)?.queue).toEqual([message]);
});
