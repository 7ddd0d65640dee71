import { expect, test } from "vitest";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

const bodiesOf = ({ requests }: BesideGitea) =>
  requests.filter((it) => it.destination === "pr").map((it) => (it.request.body as { body: string }).body);

test('keep: a bundle and a GitRepo whose resources stay are "no longer managed"', async () => {
  const played = await besideGitea("keep");
  expect(bodiesOf(played)[0]).toContain("\nChanges: ⚠️ **stops managing `old`**");
  expect(played.rows[2]).toEqual(["keep | ⚠️ No longer managed; its resources are kept | a44e971 | 0/0"]);
});

test("canary: staging comes first with its bundle, and production has no changes", async () => {
  const played = await besideGitea("canary", "stages");
  expect(played.rows[1]).toEqual([
    "canary | staging | ✅ Deployed | 60ef9cf | 1/1",
    "canary | prod | ➖ No changes | 60ef9cf | 2/2",
  ]);
  expect(bodiesOf(played).at(-1)).toContain("\n### ✅ canary is deployed to staging\n");
  expect(bodiesOf(played).join()).not.toContain("not changed");
});

test("over: with stages, a comment's first text is complete, and the chat does not report dev's overlay for prod", async () => {
  const played = await besideGitea("over", "divided", "brief");
  expect(played.versions[2]?.[0]?.join()).toMatch(/dev \| ✅.*test \| ✅.*prod \| ✅/);
  const texts = played.requests.flatMap((it) => (it.request.body as { text?: string }).text ?? []);
  expect(texts.filter((it) => it.endsWith("1.1.0 on dev")).sort()).toEqual([
    "✅ over (app 1.0.0 → 1.1.0) is deployed to dev · 1.1.0 on dev",
    "➖ over has no changes in prod · 1.1.0 on dev",
    "➖ over has no changes in test · 1.1.0 on dev",
  ]);
});
