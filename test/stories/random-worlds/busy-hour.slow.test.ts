import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { gitHubWritesHourly } from "../../../src/hosts/github/throttled-fetch.ts";
import { writesOfBusyHour } from "./busy-hour.ts";

test("an hour of 200 GitRepos with a commit every minute: one write before each outcome, within GitHub's limits", async () => {
  const writes = await writesOfBusyHour();
  expect(writes).toEqual({
    "status, pending": 60,
    "status, success": 120,
    "check, success": 60,
    "deployment, made": 60,
    "deployment, success": 60,
    "deployment, inactive": 60,
    comment: 60,
  });
  const all = Object.values(writes).reduce((sum, it) => sum + it, 0);
  expect(all).toBeLessThanOrEqual(gitHubWritesHourly);
  const document = readFileSync(new URL("../../../docs/reference/performance.md", import.meta.url), "utf8");
  expect(document).toContain(`**${all} writes per hour**`);
});
