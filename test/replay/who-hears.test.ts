import { expect, test } from "vitest";
import { heardIn } from "./heard.ts";

test("edge: a dead cluster is heard five minutes after its last check-in, and one that joins is not offline", async () => {
  const { all, texts } = await heardIn("edge", undefined, { hasTargets: false, agentCheckinIntervalMs: 60_000 });
  const ofSouth = all.filter((it) => it.text.includes("Cluster south"));
  expect(ofSouth.map((it) => `${Math.round(it.second / 60)} ${it.where}`).toSorted()).toEqual([
    "53 pagerduty",
    "53 slack",
    "7 pagerduty",
    "7 slack",
  ]);
  const beforeReturn = all.filter((it) => it.second < 3_000).map((it) => it.text);
  expect(new Set(beforeReturn.join(" ").match(/offline: \w+/g))).toEqual(new Set(["offline: south"]));
  expect(texts("slack").at(-1)).not.toContain("stopped checking in");
});

test("many: an expired token is one message for six GitRepos, and one for its end", async () => {
  const { all } = await heardIn("many", undefined, { hasTargets: false });
  expect(all.filter((it) => /Fleet (?:cannot read|reads)/.test(it.text)).map((it) => `${it.where}: ${it.text}`)).toEqual([
    expect.stringMatching(
      /^slack: ❌ Fleet cannot read acme\/many, .* · Check .*authentication required.* · many-cart, .*, many-wiki$/,
    ),
    "slack: ▶️ Fleet reads acme/many again",
  ]);
});
