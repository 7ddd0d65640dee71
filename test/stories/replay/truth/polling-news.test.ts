import { expect, test } from "vitest";
import type { GitRepoRecord } from "../../../../src/core/fleet/record.ts";
import { ShopStory } from "../../../support/samples/shop-story.ts";
import { errorOf } from "../../../support/samples/fleet-errors.ts";

const minuteMs = 60_000;
const events = ["GitRepoUnreadable", "GitRepoReadable"] as const;
const fails: Partial<GitRepoRecord> = {
  gitPolling: { status: "False", reason: "Error", message: errorOf("authentication required") },
};

/** Polls fail for the given time, and then succeed again. */
function reported(
  minutes: number,
  { on = events, restarts = false }: { on?: readonly (typeof events)[number][]; restarts?: boolean } = {},
) {
  const story = new ShopStory({ events: on });
  story.shown = { ...fails, gitPollingMs: story.now };
  for (let minute = 0; minute < minutes; minute += 1) {
    story.pass(minuteMs);
    if (restarts) story.restart();
  }
  story.shown = {};
  story.pass(10 * minuteMs);
  return story.told;
}

test("a polling failure is reported after errorGrace, and so is its recovery", () => {
  const both = ["GitRepoUnreadable first", "GitRepoReadable first"];
  expect({ "for a moment": reported(2), "for long": reported(30), "over restarts": reported(30, { restarts: true }) }).toEqual({
    "for a moment": [],
    "for long": both,
    "over restarts": both,
  });
  expect(reported(30, { on: ["GitRepoReadable"] })).toEqual(["GitRepoReadable first"]);
});

test("a polling failure is sent only to subscribed destinations", () => {
  const story = new ShopStory();
  story.shown = fails;
  story.pass(60 * minuteMs);
  expect(story.told).toEqual([]);
});
