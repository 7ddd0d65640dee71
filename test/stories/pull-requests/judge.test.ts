import { beforeAll, describe, expect, it } from "vitest";
import type { Rule } from "./complaints.ts";
import { bump, change, mend, nextRelease, promote, revert, stack, trunk } from "./acts.ts";
import { countDoubts, judge } from "./judge.ts";
import type { Played } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import type { GitRepoRecord, Rest, Said } from "./record.ts";
import type { Story } from "./story.ts";

// The stories provide only the files and what ran. All reports come from the tables below, and none from the product.

const released: Story = {
  ...trunk,
  flow: "release",
  rounds: [
    /* 1: #1 */ [change("good", "cart", "squash")],
    /* 2 */ nextRelease(2),
    /* 3: #2 to #4 */ [
      change("broken-a", "cart", "squash"),
      change("values", "values", "merge"),
      change("docs", "docs", "merge"),
    ],
    /* 4: #5 */ [revert("broken-a", "hand", "squash")],
    /* 5: #6 */ [{ kind: "pin", tag: "v1.0.0" }, bump("broken-b", "cart", "squash")],
    /* 6: #7, #8 */ [bump("first-bump", "cart", "squash"), bump("second-bump", "cart", "squash")],
    /* 7: #9 */ [change("broken-c", "cart", "squash")],
    /* 8: #10, #11 */ [mend("broken-c", "cart", "squash"), revert("good", "hand, in part", "squash")],
    /* 9: #12 to #15 */ [stack("kept", "pay", "squash"), stack("dropped", "pay", "rebase", true)],
  ],
};

const promoted: Story = {
  ...trunk,
  flow: "promotion",
  rounds: [
    /* 1: #1 to #3 */ [
      change("one", "cart", "squash"),
      change("broken-d", "cart", "squash"),
      bump("push", "pay", "push"),
      promote("first"),
    ],
    /* 2: #4 */ [revert("broken-d", "hand", "push"), promote("second")],
  ],
};

/** What one pull request shows after a round. */
interface Told extends Said {
  /** The round's webhook, which lists it. */
  readonly event?: string | undefined;
  /** Additional facts about the steady state. */
  readonly rest?: Partial<Rest>;
}

const success = { state: "success", description: "Deployed to 2/2 clusters" } as const;
const failure = { state: "failure", description: "2/2 clusters failed: c1, c2" } as const;
const sharedFailure = { state: "failure", description: "2/2 clusters failed (in one rollout with #2): c1, c2" } as const;
const row = (words: string) => ({ rows: [{ words, isFolded: false }] });
const passes = (words: string): Told => ({
  ...row(words),
  onHead: success,
  onCommit: success,
  exitCode: 0,
  event: "GitRepoReady",
});
const fails = (words: string): Told => ({ ...row(words), onHead: sharedFailure, onCommit: sharedFailure, exitCode: 1 });
const deployed = passes("✅ Deployed");
const failed = { ...fails("❌ Failed (in one rollout with #2)"), event: "GitRepoFailed" };

/** The correct reports, by pull request, GitRepo and round. Each applies until the next one. */
const right = {
  "good in cart": { 1: deployed },
  "good in pay": {},
  "good in cart-production": { 2: deployed, 5: { ...fails("↩️ Rolled back to 1d0c3e2"), event: "GitRepoRolledBack" } },
  "broken-a in cart": { 3: failed, 4: fails("↩️ Reverted by #5") },
  "values in cart": { 3: fails("⚠️ Blocked by #2"), 4: passes("✅ Deployed, after #5") },
  "values in pay": {},
  "docs in cart": {},
  "broken-b in cart": { 5: failed, 6: fails("↪️ Superseded by #7") },
  "first-bump in cart": { 6: passes("↪️ Superseded by #8") },
  "second-bump in cart": { 6: deployed },
  "broken-c in cart": { 7: failed, 8: passes("✅ Deployed, after #10") },
  "kept-top in pay": { 9: { ...row("✅ Deployed"), event: "GitRepoReady" } },
  "dropped-top in pay": { 9: row("↩️ Reverted by #15") },
  "one in pay": {},
  "broken-d in cart": { 1: failed },
  "one in cart-production": { 1: failed, 2: passes("✅ Deployed, after #4") },
  "first in cart-production": { 1: failed, 2: fails("↪️ Superseded by #4") },
} as const satisfies Record<string, Record<number, Told>>;

type Whose = keyof typeof right;

const plays: Played[] = [];
beforeAll(async () => {
  for (const story of [released, promoted]) plays.push(await playVirtually(story, 1, simulatedHosts.github, false));
});

/** A record up to a round, in which one pull request has the correct reports, with an alteration in that round. */
function recordOf(whose: Whose, round: number, wrong: Partial<Told> = {}): GitRepoRecord {
  const [name = "", gitRepo] = whose.split(" in ");
  const records = plays.flatMap((played) => played.records);
  const record = records.find((each) => each.name === gitRepo && each.merged.some((merged) => merged.name === name))!;
  const pullRequests = [record.merged.find((merged) => merged.name === name)!.number];
  const news: Readonly<Record<number, Told>> = right[whose];
  let told: Told = { rows: [] };
  const rests = record.rests.slice(0, round + 1).map((rest, index): Rest => {
    told = { ...(news[index] ?? { ...told, event: undefined }), ...(index === round && wrong) };
    const webhooks = told.event === undefined ? [] : [{ type: told.event, commit: rest.commit, tree: rest.wanted, pullRequests }];
    return { ...rest, left: rest.left && { status: failure }, said: new Map([[name, told]]), webhooks, ...told.rest };
  });
  return { ...record, rests };
}

const rulesOf = (record: GitRepoRecord) => judge(record).map(({ rule }) => rule);
const listed = { event: "GitRepoReady" };
const unlisted = { event: undefined };
const doubted = { ...fails("⚠️ Not confirmed"), ...unlisted };

describe("the judge", () => {
  it.each<[string, Rule, Whose, number, Partial<Told>]>([
    ["a green row of a broken change that was undone by hand", "false green", "broken-a in cart", 4, row("✅ Deployed")],

    ["a success on its head", "false green", "broken-a in cart", 4, { onHead: success }],
    ["a success on its commit", "false green", "broken-a in cart", 4, { onCommit: success }],
    ["a wait that lets it pass", "false green", "broken-a in cart", 4, { exitCode: 0 }],
    ["a webhook that lists it", "false green", "broken-a in cart", 4, listed],
    [
      "a green row of a failed bump that was overwritten",
      "false green",
      "broken-b in cart",
      6,
      row("✅ Deployed, with later changes"),
    ],
    ["a wait that lets that pass", "false green", "broken-b in cart", 6, { exitCode: 0 }],
    ["a webhook that lists that", "false green", "broken-b in cart", 6, listed],
    ["a plain success of a bump that never ran", "false green", "first-bump in cart", 6, row("✅ Deployed")],
    ["a success of a failed promotion that lost a part", "false green", "first in cart-production", 2, { onCommit: success }],
    ["a webhook that lists that promotion", "false green", "first in cart-production", 2, listed],
    ["a green row of what a stack left out", "false green", "dropped-top in pay", 9, row("✅ Deployed")],
    ["production's success on a head that is not there", "false green", "good in cart-production", 1, { onHead: success }],
    ["a green row after a rollback", "false green", "good in cart-production", 5, row("✅ Deployed")],
    ["a reverted row of a change that runs", "false red", "good in cart", 4, row("↩️ Reverted")],
    ["a wait that fails for it", "false red", "good in cart", 1, { exitCode: 1 }],
    ["a failure that outlasts its mending", "false red", "broken-c in cart", 8, row("❌ Failed")],
    ["a wait that fails for an overwritten bump", "false red", "first-bump in cart", 6, { exitCode: 1 }],
    ["a red head of a bump that never failed", "false red", "first-bump in cart", 6, fails("↪️ Superseded by #8")],
    ["a replaced row of a change that had run", "false red", "good in cart", 8, row("↪️ Superseded by #11")],
    ["a missing row", "silence", "good in cart", 1, { rows: [] }],
    ["a missing status", "silence", "good in cart", 1, { onHead: undefined }],
    ["a webhook that leaves it out", "silence", "good in cart", 1, unlisted],
    ["a failure that is not told", "silence", "broken-a in cart", 3, row("⏳ Deploying")],
    ["a change that is denied", "silence", "good in cart", 1, row("➖ No changes")],
    ["a missing row of an overwritten bump", "silence", "first-bump in cart", 6, { rows: [] }],
    ["a webhook that leaves that bump out", "silence", "first-bump in cart", 6, unlisted],
    ["a wait without end for a replaced one", "silence", "broken-b in cart", 6, { exitCode: 3 }],
    ["a missing row in a squashed stack", "silence", "kept-top in pay", 9, { rows: [] }],
    ["a shared file that stays held up", "silence", "values in cart", 4, row("⚠️ Blocked by #2")],
    ["a webhook that lists it again", "twice", "good in cart", 4, listed],
    ["a row for another app", "bystander", "good in pay", 1, row("✅ Deployed")],
    ["a red head for another app", "bystander", "good in pay", 1, { onHead: failure }],
    ["a webhook of another app", "bystander", "good in pay", 1, listed],
    ["a row for another app beside a push", "bystander", "one in pay", 1, row("✅ Deployed")],
    ["a row for docs beside a broken change", "bystander", "docs in cart", 3, row("⚠️ Blocked by #2")],
    ["a row for a shared file where nothing changed", "bystander", "values in pay", 3, row("✅ Deployed")],
    ["a red row for another's mistake", "blame", "one in cart-production", 1, row("❌ Failed")],
    ["a red row for a shared file", "blame", "values in cart", 3, row("❌ Failed (in one rollout with #2)")],
    ["the wrong cause of a delay", "blame", "values in cart", 3, row("⚠️ Blocked by #4")],
    ["a failure that outlasts its revert", "revert", "broken-a in cart", 4, row("❌ Failed")],
    ["the wrong revert", "revert", "broken-a in cart", 4, row("↩️ Reverted by #1")],
    ["the wrong successor", "revert", "broken-b in cart", 6, row("↪️ Superseded by !1")],
    ["an undo of a part that is called a revert", "revert", "good in cart", 8, row("↩️ Reverted by #11")],
    ["a failure that outlasts its lines", "wrong word", "broken-b in cart", 6, row("❌ Failed")],
    ["later changes that nobody made", "false red", "good in cart", 1, row("↪️ Superseded by #2")],
    ["a past success that is revised", "wrong word", "good in cart", 8, row("↪️ Superseded by #11")],
    ["a past success that fails with a later change", "wrong word", "good in cart", 3, row("⚠️ Blocked by #2")],
    ["a past success that recovers", "wrong word", "good in cart", 4, row("✅ Deployed, after #5")],
    ["a recovery that names nobody", "wrong word", "broken-c in cart", 8, row("✅ Deployed")],
    ["a recovery by a bystander", "wrong word", "broken-c in cart", 8, row("✅ Deployed, after #4")],
    ["a recovery without a failure", "wrong word", "second-bump in cart", 6, row("✅ Deployed, after #7")],
    ["words of no table", "wrong word", "one in cart-production", 1, row("⚠️ Deployed, but #3 reverted a part of it")],
    ["a doubt about a plain change", "needless doubt", "good in cart", 1, doubted],
    [
      "talk of a rewrite",
      "rollback",
      "good in cart-production",
      5,
      row("⚠️ No longer deployed: history was rewritten to 1d0c3e2"),
    ],
    ["a rollback that is not sent", "rollback", "good in cart-production", 5, unlisted],
    ["a withdrawn release that stays green", "rollback", "good in cart-production", 5, { rest: { left: { status: success } } }],
  ])("finds %s", (_, rule, whose, round, wrong) => {
    expect(judge(recordOf(whose, round))).toEqual([]);
    expect(rulesOf(recordOf(whose, round, wrong))).toContain(rule);
  });

  it.each<[string, Whose, number]>([
    ["a file that was touched again", "first-bump in cart", 6],
    ["a change that a promotion carried", "one in cart-production", 2],
    ["the upper part of a stack", "kept-top in pay", 9],
  ])("only counts a doubt about %s", (_, whose, round) => {
    expect(countDoubts(recordOf(whose, round))).toBe(0);
    expect(judge(recordOf(whose, round, doubted))).toEqual([]);
    expect(countDoubts(recordOf(whose, round, doubted))).toBe(1);
  });

  it("knows a push by its short commit", () => {
    const commitOf = (name: string) => plays[1]!.records[0]!.merged.find((merged) => merged.name === name)!.commit.slice(0, 7);
    const revertedBy = (name: string) => rulesOf(recordOf("broken-d in cart", 2, row(`↩️ Reverted by ${commitOf(name)}`)));
    expect(revertedBy("undo-broken-d")).toEqual([]);
    expect(revertedBy("push")).toEqual(["revert"]);
  });

  it("has a count of requests for each round", () => {
    expect(plays[1]!.requests.map((count) => count > 0)).toEqual([true, true]);
  });
});
