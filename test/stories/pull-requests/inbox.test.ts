import { describe, expect, it } from "vitest";
import { Inbox } from "./inbox.ts";

describe("the judge's receiver", () => {
  it.each([
    ["counts a repeated webhook-id once", ["a", "b", "a"], 2],
    ["counts the same body twice if it has a new webhook-id", ["a", "b"], 2],
  ])("%s", (_, ids, count) => {
    const inbox = new Inbox();
    for (const id of ids) inbox.take({ "webhook-id": id }, "{}");
    expect(inbox.bodies).toHaveLength(count);
  });

  it("refuses a webhook without an id", () => {
    expect(() => new Inbox().take({}, "{}")).toThrow("without a webhook-id");
  });
});
