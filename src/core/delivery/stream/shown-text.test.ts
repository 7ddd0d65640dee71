import { expect, test } from "vitest";
import { createSampleMessage } from "../../message/sample-message.ts";
import { isProgressShown, computeShownText } from "./shown-text.ts";

test("a check run does not show a young rollout, unless its Pods show a failure", () => {
  const sample = createSampleMessage("GitRepoDeploying");
  const isShown = (causeId?: string) =>
    isProgressShown("checkRun", { ...sample, rollout: { ...sample.rollout, startedMs: sample.createdMs, causeId } });
  expect([isShown(), isShown("cause")]).toEqual([false, true]);
});

test.each([1, 3])("another restart of a Pod does not change the text, with %i failing clusters", (count) => {
  const textAfter = (restarts: number) => {
    const { rollout, ...sample } = createSampleMessage("GitRepoFailed");
    const message = `web crashes: exit code 1, ${restarts} restarts (seen on c1)`;
    const failedNames = ["c1", "c2", "c3"].slice(0, count);
    const failure = {
      kind: "cluster",
      message,
      clusters: failedNames.map((cluster) => ({ cluster, bundle: "web", message })),
    } as const;
    const clusters = { ...rollout.clusters, total: count, ready: 0, failed: count, failedNames };
    return computeShownText("commitStatus", { ...sample, rollout: { ...rollout, failure, clusters } });
  };
  expect(textAfter(4)).toContain("exit code 1");
  expect(textAfter(5)).toBe(textAfter(4));
});
