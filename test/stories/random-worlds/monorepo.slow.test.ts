import { expect, test } from "vitest";
import { playMerges } from "../../../bench/figures/monorepo.ts";

test("of 50 GitRepos the changed one is reported first, and a few edits show the others in one line", async () => {
  const { played, worst } = await playMerges({ gitRepos: 50, pullRequests: 1, unchanged: "report" });
  expect(worst.delayMs).toBeLessThanOrEqual(5_000);
  expect(worst.commentWrites).toBeLessThanOrEqual(3);
  await played.pass(120_000);
  const { gitHub } = played.world;
  expect(gitHub.latestStatuses().filter((it) => it.description.startsWith("No changes"))).toHaveLength(2 * 49);
  const [shown, folded] = gitHub.comments()[0]!.bodies[0]!.split("<details>");
  expect(shown).toContain("### ✅ app42 is deployed to");
  expect(new Set(shown?.match(/app\d+/g))).toEqual(new Set(["app42"]));
  expect(folded).toContain("<summary>49 GitRepos were not changed by the latest commit</summary>");
});

test('in an hour of 30 pull requests, "No changes" delays no outcome, and is reported as waiting', async () => {
  const { played, worst } = await playMerges({ gitRepos: 50, pullRequests: 30, unchanged: "report" });
  const { ledger, gitHub, shards, repositories } = played.world;
  const { engine } = shards[0]!.process!;
  expect(worst.delayMs).toBeLessThanOrEqual(5_000);
  // Only on the merge commit and the head of its own pull request.
  expect(ledger.of("status").filter((it) => it.description.startsWith("Deployed to"))).toHaveLength(2 * 30);
  expect(gitHub.comments().map((it) => it.bodies[0]?.split("<details>")[0]?.match(/✅/g)?.length)).toEqual(Array(30).fill(1));
  expect(engine.countStuckStreams().get("writeBudget")).toBeGreaterThanOrEqual(49);

  await played.pass(2 * 3_600_000);
  expect(gitHub.latestStatuses().filter((it) => it.sha === repositories[0]?.head && it.state === "success")).toHaveLength(50);
  expect(engine.countStreams()).toMatchObject({ pending: 0, failing: 0 });
});

test("with `unchanged: skip` a pull request costs at most 6 writes and one chat message", async () => {
  const { worst } = await playMerges({ gitRepos: 50, pullRequests: 4, unchanged: "skip" });
  expect(worst.delayMs).toBeLessThanOrEqual(5_000);
  expect(worst.writes).toBeLessThanOrEqual(6);
  expect(worst.chatMessages).toBe(1);
});
