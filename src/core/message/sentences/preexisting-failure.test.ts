import { expect, test } from "vitest";
import type { Failure } from "../../verdict/failures/failure.ts";
import { buildEventData } from "../event-document.ts";
import { type SampleOverrides, createSampleMessage } from "../sample-message.ts";

const causeCommit = "b".repeat(40);
const failure: Failure = {
  kind: "cluster",
  message: "no image",
  clusters: [],
  standingSinceMs: Date.UTC(2026, 10, 22, 12, 3),
  causeCommit,
};
const since = "since 12:03 UTC on 22 Nov, before this commit";

test.each<[SampleOverrides, string]>([
  [{ rollout: { failure, changed: false } }, `4f2a91c: No changes; failing ${since}: c1, c7: no image`],
  [{ rollout: { failure } }, `4f2a91c: Change deployed; GitRepo failing ${since}: c1, c7: no image`],
  [{ rollout: { failure: { ...failure, holdsChangeBack: true } } }, `4f2a91c: Held back; failing ${since}: c1, c7: no image`],
  [{ rollout: { failure: { ...failure, hasOpenChange: true } } }, `4f2a91c: Failing ${since}: c1, c7: no image`],
  [
    { rollout: { failure: { ...failure, beganLater: true } } },
    "4f2a91c: No changes; failing since 12:03 UTC on 22 Nov: c1, c7: no image",
  ],
  [{ rollout: { failure: { ...failure, kind: "job" }, applied: false } }, `4f2a91c: Failing ${since}: no image`],
  [{ rollout: { failure }, blamed: [causeCommit] }, "bbbbbbb failed: 2/40 clusters failed: c1, c7: no image"],
])("the event of a pre-existing failure has its causing commit and its start time (%#)", (changes, summary) => {
  expect(buildEventData(createSampleMessage("GitRepoFailed", changes))).toMatchObject({
    summary: `fleet-default/shop: ${summary}`,
    rollout: { failure: { standingSinceTime: "2026-11-22T12:03:00.000Z", causeCommit } },
  });
});
