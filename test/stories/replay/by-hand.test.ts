import { expect, test } from "vitest";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

/** The states that a pull request's comment has shown, in order. */
const statesOf = ({ versions }: BesideGitea, number: number) => versions[number]?.flat().map((it) => it.split(" | ")[1]);

test("hand: a failed pull request that is undone by hand is reverted, and one that is fixed is deployed", async () => {
  const played = await besideGitea("hand", "audit");
  expect([1, 3, 7, 8].map((it) => statesOf(played, it))).toEqual([
    // #3 restores the line of #1 that failed, but not its other line. So #1 stays reverted, and gets no further update.
    ["❌ Failed", "↩️ Reverted by #2"],
    ["❌ Failed", "✅ Deployed, after #4"],
    undefined,
    ["❌ Failed", "↩️ Reverted by #9"],
  ]);
  expect([1, 7, 8].map((it) => Object.values(played.heads[it] ?? {}))).toEqual([
    ["failure: Reverted by #2"],
    [],
    ["failure: Reverted by #9"],
  ]);
  expect(played.webhooks.filter((it) => /#[178]\b/.test(it))).toEqual([
    "GitRepoFailed hand 9a36fb9 #1",
    "GitRepoFailed hand ba8b95e #8",
  ]);
});

test("twoapps: a manual revert counts for its own app, and a docs change next to a broken change gets no report", async () => {
  const played = await besideGitea("twoapps", "audit");
  expect(played.versions[5]?.flat()).toEqual([
    "mono-pay | ❌ Failed | 76d24b4 | 0/1",
    "mono-pay | ↩️ Reverted by #7 | 04f9534 | 1/1",
  ]);
  expect(played.versions[6]?.flat()).toEqual(["mono-cart | ✅ Deployed | 76d24b4 | 1/1"]);
  expect(statesOf(played, 2)).toEqual(["❌ Failed", "✅ Deployed, after #4"]);
  for (const docs of [8, 11]) expect([played.versions[docs], played.heads[docs]]).toEqual([undefined, {}]);
  for (const broken of [5, 9, 12]) {
    expect(statesOf(played, broken)?.join()).toMatch(/^[^✅]*Reverted by #\d+$/);
    expect(
      played.webhooks
        .filter((it) => it.startsWith("GitRepoReady"))
        .join(" ")
        .split(" "),
    ).not.toContain(`#${broken}`);
  }
});
