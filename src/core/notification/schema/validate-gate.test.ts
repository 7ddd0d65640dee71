import { expect, test } from "vitest";
import { validateMergedDestination } from "./validate-merged.ts";

test("a gate rejects every setting that could leave a false success, and an ordinary status none of them", () => {
  const refused = (gate: { healthyFor?: string }) =>
    validateMergedDestination({
      name: "gate",
      events: ["GitRepoReady"],
      when: "true",
      unchanged: "skip",
      order: "every",
      github: { commitStatus: { ...gate, group: "repository", pullRequestHeads: true, description: "ok" } },
    }).map((it) => it.path?.at(-1));
  expect(refused({ healthyFor: "1h" })).toEqual([
    "events",
    "when",
    "unchanged",
    "order",
    "group",
    "pullRequestHeads",
    "description",
  ]);
  expect(refused({})).toEqual([]);
});
