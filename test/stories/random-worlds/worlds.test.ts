import { expect, test } from "vitest";
import { check } from "../../../simulator/checkers/index.ts";
import { judgeWorld } from "../../../simulator/simulation/judge-world.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { sabotages } from "../../../simulator/simulation/sabotages.ts";

test.each([52001434, 52002665])("seed %i: an unchanged commit's deployment is not left without a status", async (seed) => {
  expect(check(await play({ seed, isByApp: false }))).toEqual([]);
});

test("the same seed produces the same messages", async () => {
  const [one, other] = [await play({ seed: 30 }), await play({ seed: 30 })];
  expect(one.ledger.entries.length).toBeGreaterThan(50);
  expect(other.ledger.entries).toEqual(one.ledger.entries);
});

test("an exception counts as a broken promise, and its location is reported", async () => {
  const { violations } = await judgeWorld({ seed: 1, seams: sabotages["core-throws"]!.seams });
  expect(violations).toEqual([
    {
      promise: "nothing throws",
      ms: expect.any(Number) as number,
      text: expect.stringMatching(/by sabotage\n.*sabotages\.ts/) as string,
    },
  ]);
});

/** Worlds that once exposed a bug with statuses of the whole GitRepo, each with its situation. */
test.each([
  [4_200_118, "a GitRepo is deleted while its last message is being resent"],
  [162_094_084, "the process dies after an older commit was marked unhealthy, and the commit recovers"],
  [162_406_970, "the process dies after a comment was marked ill, and the next commit runs"],
  [163_124_140, "a late write says that a message newer than the unanswered one has arrived"],
  [162_093_517, "a second secondary limit doubles a long rest"],
  [162_094_972, "a GitRepo with a deployment is deleted while its Notification is suspended"],
  [53_002_158, "an agent checks in a second after it got a fix, and its report is late"],
  [53_002_843, "a rollback's deployment is made, and the next commit comes before its status"],
  [4_345, "two commits fail, the process dies after both are marked, and the second recovers"],
  [710_009_061, "a forced sync is held back behind a failed stage"],
  [710_021_526, "a dead process's late write creates a Delivery"],
  [742_070_108, "a commit runs unreported, and its forced sync is held back"],
  [742_025_584, "a message with fates is made while the one that settles them is in flight"],
  [742_078_566, "git history answers for a replaced commit while the success is queued"],
  [813_381_635, "a GitRepo moves back while the other shard takes it over"],
  [760_101_386, "Fleet is pinned to the values that a held-back cluster has, and fails with"],
  [900_010_029, "a commit fails as soon as it is seen, because the Job before it had cloned it"],
  [741_069_256, "the fix of an unconfirmed commit has its label on a failed cluster before its ids"],
  [940_125_200, "a stored message is about a target whose clusters all wait for a BundleDeployment"],
  [1_798_883_950, "a commit's Pods are ill, and the Job for the next one fails"],
  [1_798_883_891, "a pull request adds an app that the next commit removes before it ran"],
])("world %i keeps every promise: %s", async (seed) => {
  expect(check(await play({ seed, isByApp: false }))).toEqual([]);
});
