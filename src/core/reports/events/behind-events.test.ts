import { expect, test } from "vitest";
import { ShopStory } from "../../../../test/support/samples/shop-story.ts";
import { errorOf } from "../../../../test/support/samples/fleet-errors.ts";

const minuteMs = 60_000;

/** Fleet stays on "first" until that is reported. The branch is at "third". */
function behind(): ShopStory {
  const story = new ShopStory({ events: ["GitRepoBehind", "GitRepoCaughtUp"] });
  story.showHead("third");
  story.restart();
  story.pass(10 * minuteMs);
  expect(story.told).toEqual(["GitRepoBehind third"]);
  return story;
}

test("up to Fleet 0.14, a late webhook that brings an older commit than the head does not resolve GitRepoBehind", () => {
  const story = behind();
  story.shown = { webhookCommit: story.commit("second"), lastWebhookMs: 0 };
  story.push("second");
  story.pass(10 * minuteMs);
  expect(story.told).toEqual(["GitRepoBehind third"]);
});

test.each([
  ["a pause", { paused: true }],
  ["a failed poll", { gitPolling: { status: "False", reason: "Error", message: errorOf("i/o timeout") } }],
])("%s does not resolve GitRepoBehind; Fleet reaching the head does", (_name, shown) => {
  const story = behind();
  story.shown = shown;
  story.pass(10 * minuteMs);
  expect(story.told).toHaveLength(1);
  story.push("third");
  story.pass(2 * minuteMs);
  expect(story.told).toEqual(["GitRepoBehind third", "GitRepoCaughtUp third"]);
});

test("a branch that is one push ahead at every query is not behind while Fleet follows", () => {
  const story = new ShopStory({ events: ["GitRepoBehind", "GitRepoCaughtUp"] });
  story.showHead("push 0");
  story.restart();
  for (let push = 0; push < 10; push += 1) {
    story.push(`push ${push}`);
    story.showHead(`push ${push + 1}`);
    story.pass(2 * minuteMs);
  }
  expect(story.told).toEqual([]);
  story.pass(10 * minuteMs);
  expect(story.told).toEqual(["GitRepoBehind push 10"]);
});
