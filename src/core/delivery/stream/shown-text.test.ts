import { expect, test } from "vitest";
import { sampleMessage } from "../../message/sample-message.ts";
import { isUnderWayShown } from "./shown-text.ts";

test("a check run does not show a young rollout, unless its Pods show a fault", () => {
  const sample = sampleMessage("GitRepoDeploying");
  const isShown = (causeId?: string) =>
    isUnderWayShown("checkRun", { ...sample, rollout: { ...sample.rollout, startedMs: sample.createdMs, causeId } });
  expect([isShown(), isShown("cause")]).toEqual([false, true]);
});
