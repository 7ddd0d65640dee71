import { expect, test } from "vitest";
import { heardIn } from "./heard.ts";

test("behind: a Fleet that deploys past a broken folder fails only the change that broke it", async () => {
  const { all, texts } = await heardIn("behind", undefined, { hasTargets: false });
  const headlines = (where: string) => texts(where).map((it) => it.split(/ · | ⏎ /)[0]);
  // The recording also has a dead cluster of another GitRepo.
  expect(
    headlines("slack")
      .filter((it) => !it?.includes("Cluster south"))
      .slice(1),
  ).toEqual([
    "❌ Deployments of web are blocked in dev",
    "✅ catalog 1.0.0 → 1.1.0 (set in values) is deployed to dev",
    "✅ search 1.0.0 → 1.1.0 is deployed to dev",
    "▶️ Deployments of web are no longer blocked in dev",
  ]);
  expect([1, 2, 3, 4].map((it) => headlines(`comment #${it}`))).toEqual([
    ["❌ web failed in dev", "↩️ This change to web was reverted in dev by #4"],
    [expect.stringMatching(/^✅ .*catalog .* is deployed to dev$/)],
    ["✅ search 1.1.0 is deployed to dev"],
    ["✅ web 1.0.0 is deployed to dev"],
  ]);
  const outcomes = all.filter((it) => it.where.startsWith("status #") && !it.text.startsWith("pending"));
  expect([...new Set(outcomes.map((it) => `${it.where.split(" ")[1]} ${it.text.split(":")[0]}`))]).toEqual([
    "#1 failure",
    "#2 success",
    "#3 success",
    "#4 success",
  ]);
});
