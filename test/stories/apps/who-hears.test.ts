import { expect, test } from "vitest";
import { startTroubledFleet } from "./troubled-fleet.ts";
import { rows } from "./who-hears.ts";

test.each(Object.entries(rows))("the chat and the pager, if %s", async (_, steps) => {
  await using it = await startTroubledFleet();
  it.headlines();
  for (const [index, [act, chat, calls]] of steps.entries()) {
    const before = it.alerts.length;
    await act(it);
    const headlines = it.headlines();
    const lines = chat.map((one) => (typeof one === "string" ? one : expect.stringMatching(one)));
    expect(headlines, `step ${index + 1}: ${headlines.join("\n")}`).toEqual(expect.arrayContaining(lines));
    expect([headlines.length, it.alerts.length - before], `step ${index + 1}: ${headlines.join("\n")}`).toEqual([
      chat.length,
      calls,
    ]);
  }
  expect([it.openAlerts(), it.series()]).toEqual([[], []]);
  expect(JSON.stringify(it.posts)).not.toContain("<@");
});
