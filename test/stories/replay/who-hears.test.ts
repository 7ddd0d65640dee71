import { expect, test } from "vitest";
import { heardIn } from "./heard.ts";

test("edge: a dead cluster is reported five minutes after its last check-in, and one that joins is not offline", async () => {
  const { all, texts } = await heardIn("edge", undefined, { hasTargets: false, agentCheckinIntervalMs: 60_000 });
  const ofClusters = all.filter((it) => it.where === "pagerduty" || /^\S+ Cluster /.test(it.text));
  expect(ofClusters.map((it) => `${Math.round(it.second / 60)} ${it.where}: ${it.text.split(" · ")[0]}`)).toMatchInlineSnapshot(`
    [
      "7 pagerduty: trigger fleet/fleet-default///cluster/south+1798879341",
      "7 slack: ❌ Cluster south (production) is offline",
      "54 pagerduty: resolve fleet/fleet-default///cluster/south+1798879341",
      "54 slack: ▶️ Cluster south (production) is back online",
      "79 pagerduty: trigger fleet/fleet-default///cluster/west+1798883672",
      "79 slack: ❌ Cluster west (production) is offline",
      "86 pagerduty: resolve fleet/fleet-default///cluster/west+1798883672",
      "86 slack: 🗑️ Cluster west (production) was removed from fleet-default",
    ]
  `);
  const beforeReturn = all.filter((it) => it.second < 3_000).map((it) => it.text);
  expect(new Set(beforeReturn.join(" ").match(/offline: \w+/g))).toEqual(new Set(["offline: south"]));
  expect(texts("slack").at(-1)).not.toMatch(/ (?:is|are) offline/);
});

test("many: an expired token causes one message for six GitRepos, and one for the recovery", async () => {
  const { all } = await heardIn("many", undefined, { hasTargets: false });
  expect(all.filter((it) => /Fleet (?:cannot|can) read/.test(it.text)).map((it) => `${it.where}: ${it.text}`)).toEqual([
    expect.stringMatching(
      /^slack: ❌ Fleet cannot read acme\/many and .* · Check .*authentication required.* · many-cart, .*, many-wiki$/,
    ),
    "slack: ▶️ Fleet can read acme/many again",
  ]);
});
