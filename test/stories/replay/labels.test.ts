import { expect, test } from "vitest";
import { heardIn } from "./heard.ts";

test("labels: with the README's install, each change names its own stages and their versions", async () => {
  const { texts } = await heardIn("labels", undefined, { hasTargets: false });
  const told = [
    "web 1.1.0 is deployed to dev",
    "web 1.1.0 is deployed to dev and prod",
    "cart 1.4.0 (set in values) is deployed to dev",
    "cart (1.2.0 in dev, 1.1.0 in prod, set in values) is deployed to dev and prod",
    "cart 1.3.0 (set in values) is deployed to dev",
    "cart 1.2.0 (set in values) is deployed to prod",
  ];
  for (const [index, text] of told.entries()) {
    expect(texts(`comment #${index + 1}`)[0]?.split(" ⏎ ")[0]).toBe(`✅ ${text}`);
    expect(texts(`status #${index + 1} ()`).at(-1)).toBe(`success: ${text}`);
  }
  const chat = texts("slack").map((it) => it.split(" · ")[0]!.replaceAll(/[\d.]+ → /g, ""));
  expect(chat.slice(1, 7)).toEqual(told.map((it) => `✅ ${it}`));
  expect(texts("slack")[1]).toContain("web 1.0.0 → 1.1.0");
});
