import { describe, expect, test } from "vitest";
import { sampleMessage } from "../../message/sample-message.ts";
import { stateLabel } from "../../message/comment-words.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import { commentRows, rowOf } from "./comment-rows.ts";
import { newDeliveryState, openStream } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { changeStream } from "../stream/change.ts";
import { becomeSending } from "../stream/front.ts";

const repo = "https://github.com/acme/shop";
const message = { ...sampleMessage("GitRepoReady"), commit: "c9" };

/** Two GitRepos of one repository under one Notification; commits are named in their order, the pull request came in with c3. */
function rows(prepare: (other: StreamState) => void): readonly CommentRow[] {
  const state = newDeliveryState("");
  const open = (gitRepoName: string) => {
    const notification = { kind: "ClusterNotification", namespace: "", name: "n" } as const;
    const identity = { notification, destination: "pr", gitRepoNamespace: "fleet-default", gitRepoName, target: "", subject: "" };
    const stream = openStream(state, identity);
    changeStream(stream, { destinationType: "pullRequestComment", repo });
    return stream;
  };
  const [stream, other] = [open("one"), open("other")];
  prepare(other);
  const relation = (base: string, head: string) => (base === head ? "same" : base < head ? "ahead" : "behind");
  return (commentRows(state, { stream, message, number: 3, mergeCommit: "c3" }, relation) ?? []).filter((it) => it !== undefined);
}

const row = (fields: Partial<CommentRow>): CommentRow => ({ ...rowOf(message), gitRepo: "fleet-default/z-other", ...fields });
const shown = (prepare: (other: StreamState) => void) =>
  rows(prepare)
    .filter((it) => it.gitRepo === "fleet-default/z-other")
    .map(({ state, commit }) => `${state} ${commit}`);

describe("another GitRepo's row in a pull request's comment", () => {
  const otherRow = (fields: Partial<CommentRow>) => rows((it) => changeStream(it, { row: row(fields) })).at(-1)!;

  test("names the bundles only of the rollout that brought the pull request", () => {
    const changes = { added: [], changed: [], removed: [{ name: "db" }], addedCount: 0, changedCount: 0, removedCount: 1 };
    expect([[3], [4]].map((owners) => otherRow({ commit: "c4", owners, changes }).changes)).toEqual([changes, undefined]);
  });

  test('does not say "No changes" if that is known only of a later commit', () => {
    expect(["c3", "c4"].map((commit) => stateLabel(otherRow({ commit, changed: false })))).toEqual([
      "➖ No changes",
      "✅ Deployed",
    ]);
  });

  test("shows its last message, if that commit contains the pull request", () => {
    expect(shown((it) => changeStream(it, { row: row({ state: "failed", commit: "c4" }) }))).toEqual(["failed c4"]);
    expect(shown((it) => changeStream(it, { row: row({ state: "failed", commit: "c2" }) }))).toEqual([]);
  });

  test.each([
    ["https://github.com/acme/shop.git", ["failed c4"]],
    ["git@github.com:Acme/Shop.git", ["failed c4"]],
    ["https://github.com/acme/shops", []],
  ])("is shown if the GitRepo names the same repository, in any spelling: %s", (written, expected) => {
    const reported = shown((it) => changeStream(it, { repo: written, row: row({ state: "failed", commit: "c4" }) }));
    expect(reported).toEqual(expected);
  });

  test("is shown if it is written with another account on the same server, and not if it goes to another server", () => {
    const credentials = { kind: "token", token: { namespace: "team-a", name: "git", key: "token" } } as const;
    const shownAt = (apiUrl: string) =>
      shown((it) => {
        changeStream(it, { account: { apiUrl, credentials } });
        changeStream(it, { row: row({ state: "failed", commit: "c4" }) });
      });
    expect(["", "https://git.example.com:8443/api/v3"].map(shownAt)).toEqual([["failed c4"], []]);
  });

  test("is not shown if a tenant's override gives it a comment of its own", () => {
    expect(shown((it) => changeStream(it, { owner: "team-a", row: row({ state: "failed", commit: "c4" }) }))).toEqual([]);
  });

  test("stays deployed while a later commit is in progress or fails", () => {
    expect(
      shown((it) => {
        changeStream(it, { row: row({ state: "inProgress", commit: "c5" }) });
        changeStream(it, { deployedRow: row({ state: "deployed", commit: "c4" }) });
      }),
    ).toEqual(["deployed c4"]);
  });

  test.each(["inProgress", "failed"] as const)(
    "is %s only if its outcome will follow: not for a pull request merged before the GitRepo's first known commit",
    (state) => {
      const open = (origin: string) => shown((it) => changeStream(it, { origin, row: row({ state, commit: "c5" }) }));
      expect(["c2", "c3", "c4"].map(open)).toEqual([[`${state} c5`], [`${state} c5`], []]);
    },
  );

  test("is deployed with the rollback's target, if that contains the pull request", () => {
    const rolledBack = (rolledBackTo: string) => row({ state: "rolledBack", commit: "c6", rolledBackTo });
    expect(shown((it) => changeStream(it, { row: rolledBack("c4") }))).toEqual(["deployed c4"]);
    expect(shown((it) => changeStream(it, { row: rolledBack("c2") }))).toEqual(["rolledBack c6"]);
  });

  test.each([
    ["muted", ["deployed c4"]],
    ["removed", ["deployed c4"]],
    ["vacant", []],
    ["unreported", []],
    ["moved", []],
  ] as const)("stays if its stream is muted or removed, and is left out for other orphans: %s", (orphanedFor, expected) => {
    expect(shown((it) => changeStream(it, { orphanedFor, row: row({ state: "deployed", commit: "c4" }) }))).toEqual(expected);
  });

  test("shows the message in flight, so that two concurrent writers do not undo each other", () => {
    const gitRepo = { ...message.gitRepo, namespace: "fleet-default", name: "z-other" };
    expect(
      shown((it) => {
        changeStream(it, { row: row({ state: "inProgress", commit: "c5" }) });
        changeStream(it, { queue: [{ ...message, gitRepo, commit: "c5" }] });
        becomeSending(it, 0);
      }),
    ).toEqual(["deployed c5"]);
  });
});

test("a row's error names its bundle, or what a failed Job has uninstalled", () => {
  const failed = sampleMessage("GitRepoFailed");
  expect(rowOf(failed).failureMessage).toMatch(/^shop-web: /);
  const failure = { ...failed.rollout.failure!, clusters: [], message: "bad YAML", uninstalled: ["shop-db"] };
  expect(rowOf({ ...failed, rollout: { ...failed.rollout, failure } }).failureMessage).toBe(
    "Fleet uninstalled shop-db before this error:\nbad YAML",
  );
});

test("a success names the offline clusters that it leaves out", () => {
  const clusters = { ...message.rollout.clusters, offline: 1, offlineNames: ["c10"] };
  expect(stateLabel(rowOf({ ...message, rollout: { ...message.rollout, clusters } }))).toBe("✅ Deployed; offline: c10");
});
