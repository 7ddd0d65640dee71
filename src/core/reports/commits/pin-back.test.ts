import { expect, test } from "vitest";
import { ShopStory } from "../../../../test/support/samples/shop-story.ts";

const azure = "https://dev.azure.com/acme/web/_git/shop";

function toldAfterReturn({ repo, isPinned }: { repo: string; isPinned: boolean }): readonly string[] {
  const story = new ShopStory({ shown: { repo } });
  for (const name of ["second", "third"]) {
    story.push(name);
    story.pass(60_000);
  }
  story.restart();
  if (isPinned) story.shown = { repo, branch: "", revision: story.commit("second") };
  story.push("second");
  story.pass(60_000);
  return story.told.slice(-1);
}

test("on a host that cannot be queried, a pin back to a commit that ran before is a rollback, even after a restart", () => {
  expect(toldAfterReturn({ repo: azure, isPinned: true })).toEqual(["GitRepoRolledBack third"]);
});

test("on such a host, a branch that returns to an earlier commit is reported in Fleet's order", () => {
  expect(toldAfterReturn({ repo: azure, isPinned: false })).toEqual(["GitRepoReady second"]);
});

test("a pin back on Signalman's own host is reported in Fleet's order, because the host may still show that the commit is newer", () => {
  expect(toldAfterReturn({ repo: "https://github.com/acme/shop", isPinned: true })).toEqual(["GitRepoReady second"]);
});
