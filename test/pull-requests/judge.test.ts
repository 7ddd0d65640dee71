import { beforeAll, describe, expect, it } from "vitest";
import { judge, type Rule } from "./judge.ts";
import type { Played } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import type { Rest, Said, Webhook } from "./record.ts";
import type { Story } from "./story.ts";

/** Numbered in this order: good is #1, broken-2 is #2, undo is #3. */
const story: Story = {
  flow: "release",
  webhookMs: null,
  unchanged: "skip",
  rounds: [
    [{ kind: "change", name: "good", app: "cart", isBroken: false, commits: 1, method: "squash" }],
    [
      { kind: "branch", name: "release-2" },
      { kind: "tag", name: "v2.0.0", branch: "release-2" },
      { kind: "pin", tag: "v2.0.0" },
    ],
    [{ kind: "change", name: "broken-2", app: "cart", isBroken: true, commits: 1, method: "squash" }],
    [{ kind: "revert", name: "undo", of: "broken-2", by: "button", method: "squash" }],
    [{ kind: "pin", tag: "v1.0.0" }],
  ],
};

let played: Played;
beforeAll(async () => {
  played = await playVirtually(story, 1, simulatedHosts.github);
});

/** The rules that are broken if the output after a round is changed. */
function rulesAfter(gitRepo: string, round: number, change: (rest: Rest) => Partial<Rest>): readonly Rule[] {
  const record = played.records.find(({ name }) => name === gitRepo)!;
  const rest = record.rests[round]!;
  return judge({ ...record, rests: [...record.rests.slice(0, round), { ...rest, ...change(rest) }] }).map(({ rule }) => rule);
}

const says = (name: string, change: Partial<Said>) => (rest: Rest) => ({
  said: new Map(rest.said).set(name, { ...rest.said.get(name)!, ...change }),
});
const row = (words: string) => ({ rows: [{ words, isFolded: false }] });
const sends = (change: Partial<Webhook>) => (rest: Rest) => ({
  webhooks: [{ type: "GitRepoReady", commit: rest.commit, markers: rest.wanted, pullRequests: [], ...change }],
});
const success = { state: "success", description: "Deployed to 2/2 clusters" } as const;
const failure = { state: "failure", description: "2/2 clusters failed: c1, c2" } as const;

describe("the judge", () => {
  it.each<[string, Rule, string, number, (rest: Rest) => Partial<Rest>]>([
    ["a green row of a broken change", "false green", "cart", 4, says("broken-2", row("✅ Deployed"))],
    ["a success on its head", "false green", "cart", 4, says("broken-2", { onHead: success })],
    ["a success on its commit", "false green", "cart", 4, says("broken-2", { onCommit: success })],
    ["a wait that lets it pass", "false green", "cart", 4, says("broken-2", { exitCode: 0 })],
    ["a webhook that lists it", "false green", "cart", 4, sends({ pullRequests: [2, 3] })],
    ["production's success on a head that is not there", "false green", "cart-production", 1, says("good", { onHead: success })],
    ["a green row after a rollback", "false green", "cart-production", 5, says("good", row("✅ Deployed"))],
    ["a reverted row of a change that runs", "false red", "cart", 4, says("good", row("↩️ Reverted"))],
    ["a wait that fails for it", "false red", "cart", 1, says("good", { exitCode: 1 })],
    ["a missing row", "silence", "cart", 1, says("good", { rows: [] })],
    ["a missing status", "silence", "cart", 1, says("good", { onHead: undefined })],
    ["a webhook that leaves it out", "silence", "cart", 1, sends({})],
    ["a failure that is not told", "silence", "cart", 3, says("broken-2", row("⏳ In progress"))],
    ["a webhook that lists it again", "twice", "cart", 4, sends({ pullRequests: [1, 3] })],
    ["a change that is denied", "silence", "cart", 1, says("good", row("➖ No changes"))],
    ["a row for another app", "bystander", "pay", 1, says("good", row("✅ Deployed"))],
    ["a red head for another app", "bystander", "pay", 1, says("good", { onHead: failure })],
    ["a webhook of another app", "bystander", "pay", 1, sends({ pullRequests: [1] })],
    ["a red row for another's mistake", "blame", "cart", 3, says("good", row("❌ Failed"))],
    ["a failure that outlasts its revert", "revert", "cart", 4, says("broken-2", row("❌ Failed"))],
    ["the wrong revert", "revert", "cart", 4, says("broken-2", row("↩️ Reverted by #1"))],
    ["a part that nobody reverted", "revert", "cart", 4, says("good", row("⚠️ Deployed, but #3 reverted a part of it"))],
    ["talk of a rewrite", "rollback", "cart-production", 5, says("good", row("⚠️ History was rewritten: now 1d0c3e2"))],
    ["a rollback that is sent as a success", "rollback", "cart-production", 5, sends({})],
    ["a withdrawn release that stays green", "rollback", "cart-production", 5, () => ({ left: { status: success } })],
  ])("finds %s", (_, rule, gitRepo, round, change) => {
    expect(rulesAfter(gitRepo, round, () => ({}))).toEqual([]);
    expect(rulesAfter(gitRepo, round, change)).toEqual([rule]);
  });
});
