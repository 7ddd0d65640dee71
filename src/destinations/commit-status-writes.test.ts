import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatDefaultContext } from "../core/destination/kind.ts";
import { limits } from "../core/limits.ts";
import { pendingAfterMs } from "../core/message/status/pending-from.ts";
import type { CommitResult, Message } from "../core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../core/message/sample-message.ts";
import { formatStatusContext } from "../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "./commit-status-writes.ts";

const withHeads = { type: "commitStatus", pullRequestHeads: true } as const;
const withoutHeads = { type: "commitStatus", pullRequestHeads: false } as const;
const withoutAbout = ({ sha, state, description, overwrites }: StatusWrite) => ({ sha, state, description, over: overwrites });
const { commit, rolledBackTo } = createSampleMessage("GitRepoRolledBack");
const head = createSampleMessage("GitRepoReady").pullRequests[0]?.headSha ?? "";

describe("which commits a message writes to", () => {
  test("its own, and on an outcome the heads of the pull requests that came in with it", () => {
    expect(listStatusWrites(createSampleMessage("GitRepoReady"), withHeads).map(withoutAbout)).toEqual([
      { sha: commit, state: "success", description: "Deployed to 40/40 clusters", over: "anything" },
      { sha: head, state: "success", description: "Deployed to 40/40 clusters", over: "anything" },
    ]);
    expect(listStatusWrites(createSampleMessage("GitRepoDeploying"), withHeads).map((it) => it.sha)).toEqual([commit]);
    expect(listStatusWrites(createSampleMessage("GitRepoFailed"), withoutHeads).map((it) => it.sha)).toEqual([commit]);
  });

  test("the heads keep the failure's first text while its counts change", () => {
    expect(listStatusWrites(createSampleMessage("GitRepoFailed"), withHeads).map((it) => it.sha)).toEqual([commit, head]);
    expect(listStatusWrites(createSampleMessage("GitRepoFailed", { isRestated: true }), withHeads).map((it) => it.sha)).toEqual([
      commit,
    ]);
  });

  test("a rollback fails the newer commit, and the older one gets its success if it has none", () => {
    expect(listStatusWrites(createSampleMessage("GitRepoRolledBack"), withoutHeads).map(withoutAbout)).toEqual([
      {
        sha: commit,
        state: "failure",
        description: `Rolled back to ${rolledBackTo.slice(0, 7)} on 40/40 clusters`,
        over: "anything",
      },
      { sha: rolledBackTo, state: "success", description: "Deployed to 40/40 clusters", over: "unlessSuccess" },
    ]);
  });

  test("during a rollback, the older commit keeps its deployed status", () => {
    const [write] = listStatusWrites(
      createSampleMessage("GitRepoDeploying", { rolledBackFrom: commit, commit: rolledBackTo }),
      withHeads,
    );
    expect(write).toMatchObject({ sha: rolledBackTo, state: "pending", overwrites: "unlessSuccess" });
  });

  test("a commit that may have an outcome keeps it; a new commit overwrites any status", () => {
    const overOf = (changes: SampleOverrides) =>
      listStatusWrites(createSampleMessage("GitRepoDeploying", { commit, ...changes }), withHeads)[0]?.overwrites;
    expect(overOf({ mayHaveOutcome: true })).toBe("unlessSuccess");
    expect(overOf({})).toBe("anything");
  });

  test("GitRepos that a rollout did not change get no pending status, unless it is not applied for over 30 s", () => {
    const unchanged = (applied: boolean, ageMs: number) =>
      listStatusWrites(
        createSampleMessage("GitRepoDeploying", {
          createdMs: ageMs,
          rollout: { changed: false, applied, confirming: applied, startedMs: 0 },
        }),
        withHeads,
      );
    expect(unchanged(false, pendingAfterMs - 1)).toEqual([]);
    expect(unchanged(false, pendingAfterMs)).toHaveLength(1);
    expect(unchanged(true, 10 * pendingAfterMs)).toEqual([]);
  });

  test("each replaced commit gets its result, which never overwrites its own failure or success", () => {
    const commitResults = (
      [
        "waiting",
        "deployed",
        "failed",
        "rolledBack",
        "leftBehind",
        "rewritten",
        "unrelated",
        "removed",
        "crowdedOut",
        "unreported",
      ] as const
    ).map((result, index) => ({ commit: `${index}`, result }));
    const writes = listStatusWrites(createSampleMessage("GitRepoReady", { commitResults }), withoutHeads).slice(1);
    expect(writes.map(({ state, overwrites }) => `${state} ${overwrites}`)).toEqual([
      "pending pending",
      "success unlessFinal",
      "failure unlessFinal",
      "failure anything",
      "failure unlessFinal",
      "error unlessFinal",
      "error unlessFinal",
      "error pending",
      "pending pending",
      "error pending",
    ]);
  });

  test("a deleted GitRepo writes only its results", () => {
    const commitResults = [{ commit: "1", result: "removed" }] as const;
    expect(listStatusWrites(createSampleMessage("GitRepoRemoved", { commitResults }), withHeads).map((it) => it.sha)).toEqual([
      "1",
    ]);
  });

  test("one write per commit, the most important first: a fast-forwarded pull request's head is the commit itself", () => {
    const pullRequests = createSampleMessage("GitRepoReady").pullRequests.map((it) => ({ ...it, headSha: commit }));
    expect(listStatusWrites(createSampleMessage("GitRepoReady", { pullRequests }), withHeads)).toHaveLength(1);
  });
});

describe("the context", () => {
  const of = (fields: { name?: string; gitRepo?: string; target?: string }) => {
    const gitRepo = { namespace: "fleet-default", name: fields.gitRepo ?? "shop", branch: "", revision: "" };
    return formatStatusContext({
      name: fields.name ?? "",
      markName: formatDefaultContext({ gitRepo, target: fields.target ?? "" }),
    });
  };

  test("is fleet/<namespace>/<gitrepo>, plus (<target>), after SIGNALMAN_NAME if set", () => {
    expect(of({})).toBe("fleet/fleet-default/shop");
    expect(of({ target: "prod" })).toBe("fleet/fleet-default/shop (prod)");
    expect(of({ name: "eu", target: "prod" })).toBe("eu/fleet/fleet-default/shop (prod)");
  });

  test("a longer one is truncated to 255 and ends with a hash, so that two never collide", () => {
    const one = of({ gitRepo: "a".repeat(250), target: "one" });
    expect(one).toHaveLength(limits.statusContextMax);
    expect(one).not.toBe(of({ gitRepo: "a".repeat(250), target: "two" }));
    expect(one).toBe(of({ gitRepo: "a".repeat(250), target: "one" }));
  });
});

describe("for any message", () => {
  const sha = fc.constantFrom("a", "b", "c", "d", "e").map((it) => it.repeat(40));
  const result = fc.record({
    commit: sha,
    result: fc.constantFrom<CommitResult["result"]>(
      "waiting",
      "deployed",
      "failed",
      "rolledBack",
      "leftBehind",
      "rewritten",
      "unrelated",
      "crowdedOut",
    ),
  });
  const messages: fc.Arbitrary<Message> = fc
    .record({
      event: fc.constantFrom(
        "GitRepoDeploying",
        "GitRepoReady",
        "GitRepoFailed",
        "GitRepoRolledBack",
        "GitRepoDegraded",
        "GitRepoRemoved",
      ),
      commit: sha,
      commitResults: fc.uniqueArray(result, { selector: (it) => it.commit, maxLength: 5 }),
      heads: fc.uniqueArray(sha, { maxLength: 3 }),
    })
    .map(({ event, heads, ...fields }) => {
      const pullRequests = heads.map((headSha, number) => ({ number, mergeCommit: fields.commit, headSha, title: "", url: "" }));
      return createSampleMessage(event, { ...fields, pullRequests });
    });

  /** The reference model: the commits that may get a status, the more important role first. */
  function roles(message: Message, pullRequestHeads: boolean): Map<string, string> {
    const isOutcome = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded", "GitRepoRolledBack"].includes(message.event);
    const isOwn = message.event !== "GitRepoRemoved";
    const all: (readonly [string, string])[] = [
      ...message.commitResults.map((it) => [it.commit, it.result] as const),
      ...(pullRequestHeads && isOutcome ? message.pullRequests.map((it) => [it.headSha, "head"] as const) : []),
      ...(message.rolledBackTo === "" ? [] : [[message.rolledBackTo, "runs now"] as const]),
      ...(isOwn ? [[message.commit, "own"] as const] : []),
    ];
    return new Map(all);
  }

  test("a head that was replaced as a commit gets its pull request's outcome over any status, because it may have been rolled back before", () => {
    const pullRequests = [{ number: 1, mergeCommit: "m", headSha: "1", title: "", url: "" }];
    const [, head] = listStatusWrites(
      createSampleMessage("GitRepoReady", { pullRequests, commitResults: [{ commit: "1", result: "deployed" }] }),
      withHeads,
    );
    expect(head).toMatchObject({ sha: "1", state: "success", overwrites: "anything" });
  });

  test("each commit with a role in the message gets one status, for its most important role, and other commits get none", () => {
    fc.assert(
      fc.property(messages, fc.boolean(), (message, pullRequestHeads) => {
        const writes = listStatusWrites(message, { type: "commitStatus", pullRequestHeads });
        const expected = roles(message, pullRequestHeads);
        expect(writes.map((it) => it.sha).toSorted()).toEqual([...expected.keys()].toSorted());
        for (const { sha: written, overwrites, state } of writes) {
          const role = expected.get(written) ?? "";
          if (role === "waiting") expect([state, overwrites]).toEqual(["pending", "pending"]);
          if (role === "runs now") expect([state, overwrites]).toEqual(["success", "unlessSuccess"]);
          if (role === "own" || role === "head") expect(overwrites).toBe("anything");
          // Only the commit in progress and those that wait for it stay pending.
          if (state === "pending")
            expect([message.event === "GitRepoDeploying" ? "own" : "waiting", "crowdedOut", "waiting"]).toContain(role);
        }
      }),
      { numRuns: 500 },
    );
  });
});
