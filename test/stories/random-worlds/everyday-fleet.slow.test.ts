import { expect, test } from "vitest";
import { playScenario } from "../scenarios/player.ts";
import { parseScenario, receivedMark } from "../scenarios/scenario.ts";
import { isNight } from "../../night.ts";

const apps = Array.from({ length: 50 }, (_, index) => `app${index}`);
const clusters = Array.from({ length: isNight ? 100 : 20 }, (_, index) => `c${index}`);
const offline = clusters.slice(-3);
const online = `${clusters.length - offline.length}/${clusters.length} clusters`;

/** Half of the time between two pull requests. In the nightly run, the story takes a whole day. */
const pause = isNight ? "1h" : "6m";

/** app0 is broken all the time, and the sixth pull request breaks a second app. */
const pullRequests = Array.from({ length: 12 }, (_, index) => ({
  number: index + 1,
  app: `app${1 + 4 * index}`,
  outcome: index === 5 ? "applyFails" : index === 2 ? "same" : "ok",
}));

const day = [
  `clusters ${clusters.join(" ")}`,
  ...apps.map((it) => `gitrepo ${it} shop ${it}`),
  "destinations status pr chat",
  ...["status", "pr", "chat"].map((it) => `destination ${it} {"unchanged": "skip"}`),
  `maxOffline ${(100 * offline.length) / clusters.length}%`,
  `push first at ${apps.join(",")}`,
  ...apps.map((it) => `add ${it}`),
  "wait 5m",
  "start",
  ...offline.map((it) => `cluster ${it} offline`),
  "wait 1h",
  "merge broken as 100 at app0 applyFails",
  "wait 10m",
  ...pullRequests.map(
    ({ number, app, outcome }) =>
      `merge m${number} as ${number} at ${app} ${outcome}\nwait ${pause}\n${number === 8 ? "crash\n" : ""}wait ${pause}`,
  ),
];

test("50 GitRepos on many clusters, 3 of them offline: each author is notified only of their own change", async () => {
  const afterMerges = (await playScenario(parseScenario(day.join("\n")))).split(/^merge m.*$/m).slice(1);
  expect(afterMerges).toHaveLength(pullRequests.length);
  for (const { number, app, outcome } of pullRequests) {
    const lines = afterMerges[number - 1]!.split("\n").filter((it) => it.startsWith(receivedMark) && !it.includes(" process "));
    const text = lines.join("\n");
    if (outcome === "same") {
      expect(text).toBe("");
      continue;
    }
    expect(new Set(text.match(/\bapp\d+|\bm\d+|#\d+|broken/g)), text).toEqual(new Set([app, `m${number}`, `#${number}`]));
    const [status, row, event] =
      outcome === "ok"
        ? [`success "Deployed to ${online}; offline: ${offline.join(", ")}"`, "✅", "GitRepoReady"]
        : [`failure "${online} failed`, "❌", "GitRepoFailed"];
    expect(lines.findLast((it) => it.includes(" status "))).toContain(status);
    expect(lines.findLast((it) => it.includes(" comment "))).toContain(row);
    expect(lines.filter((it) => it.includes(" webhook "))).toEqual([expect.stringContaining(event)]);
    expect(lines.length - 1, text).toBeLessThanOrEqual(6);
  }
});
