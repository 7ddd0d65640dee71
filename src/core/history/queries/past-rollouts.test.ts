import { expect, test } from "vitest";
import {
  sampleCommit,
  samplePastRollout as rollout,
  samplePullRequest,
} from "../../../../test/support/samples/rollout-history.ts";
import type { PastRollout } from "../rollout-history.ts";
import { getShownOutcome } from "./past-rollouts.ts";

const failure = { sinceMs: 0, cause: "field is immutable", error: "" };
const undone = (number: number, fields: Partial<PastRollout> = {}) => rollout(number, { outcome: "rolledBack", ...fields });
const pullRequests = [1, 2, 3].map((it) => samplePullRequest(it));
const rollback = (number: number) =>
  rollout(number, {
    rolledBackFrom: sampleCommit(3),
    pullRequests: [],
    takenAway: pullRequests.map((it) => ({ ...it, by: "rollback" })),
  });
const pinned = [undone(1), undone(2, { failure, deployedMs: undefined }), undone(3), rollback(4)];

test.each([
  ["while the rollback lasts", pinned, "rolledBack failed rolledBack deployed"],
  ["after the changes are back", [...pinned, rollout(5, { pullRequests })], "deployed failed rolledBack deployed deployed"],
  [
    "while they are only on their way back",
    [...pinned, rollout(5, { pullRequests, outcome: "deploying" })],
    "rolledBack failed rolledBack deployed deploying",
  ],
  [
    "after a second rollback",
    [...pinned, undone(5, { pullRequests }), rollback(6)],
    "rolledBack failed rolledBack deployed rolledBack deployed",
  ],
])("the outcomes of three rollouts that one rollback undoes, %s", (_, oldestFirst, expected) => {
  const rollouts = oldestFirst.toReversed();
  expect(oldestFirst.map((it) => getShownOutcome(it, rollouts)).join(" ")).toBe(expected);
});
