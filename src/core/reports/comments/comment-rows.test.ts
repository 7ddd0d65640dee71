import { describe, expect, test } from "vitest";
import { sampleEntry } from "../../../../test/support/samples/landings.ts";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import { createSampleMessage } from "../../message/sample-message.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryState } from "../../pull-requests/entry-state.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { changeStream } from "../../delivery/stream/change.ts";
import { markHeadSending } from "../../delivery/stream/queue-head.ts";
import { newDeliveryState, openStream } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { buildCommentRows } from "./comment-rows.ts";
import { buildMessageRow } from "./rollout-row.ts";
import { formatFullRowLabel } from "../../message/comment/row-verdict.ts";

const repo = "https://github.com/acme/shop";
const message = { ...createSampleMessage("GitRepoReady"), commit: "c9" };
const pullRequest = { number: 3, mergeCommit: "c3", headSha: "", title: "", url: "" };
const row = (fields: Partial<CommentRow>): CommentRow => ({
  ...buildMessageRow(message),
  gitRepo: "fleet-default/other",
  ...fields,
});

/** The row of a second GitRepo of the repository, in the comment on pull request 3. */
function otherRow(
  entry: Entry,
  fields: Partial<StreamState> = {},
  prepare?: (other: StreamState) => void,
): CommentRow | undefined {
  const state = newDeliveryState("");
  const open = (gitRepoName: string) => {
    const notification = { kind: "ClusterNotification", namespace: "", name: "n" } as const;
    const identity = { notification, destination: "pr", gitRepoNamespace: "fleet-default", gitRepoName, target: "", subject: "" };
    const stream = openStream(state, identity);
    changeStream(stream, { destinationType: "pullRequestComment", repo });
    return stream;
  };
  const [stream, other] = [open("one"), open("other")];
  changeStream(other, { row: row({ commit: "c5" }), ledger: { ...emptyLedger, entries: [entry] }, ...fields });
  prepare?.(other);
  return buildCommentRows(state, { stream, message, pullRequest }).find((it) => it.gitRepo === "fleet-default/other");
}

const labelOf = (found: CommentRow | undefined) => found && `${formatFullRowLabel(found)} ${found.commit}`;
const deployed = sampleEntry(3, {});

describe("another GitRepo's row in a pull request's comment", () => {
  test.each<[Partial<EntryState>, string]>([
    [{}, "✅ Deployed c4"],
    [{ by: ["#14"] }, "✅ Deployed, after #14 c4"],
    [{ offline: { count: 1, names: ["edge"] } }, "✅ Deployed; offline: edge c4"],
    [{ status: "changed", by: ["#14"] }, "↪️ Superseded by #14; c4 is deployed c4"],
    [{ status: "changed", by: ["#14"], hasFailed: true }, "↪️ Superseded by #14; c4 is deployed c4"],
    [{ status: "unconfirmed" }, "⚠️ Not confirmed c4"],
    [{ status: "reverted", by: ["#14"] }, "↩️ Reverted by #14 c4"],
    [{ status: "reverted", by: ["#14"], isRevertPending: true }, "↩️ Reverted by #14, which is still deploying c4"],
    [{ status: "rolledBack", rollback: { from: "c6", how: "rollback" } }, "↩️ Rolled back to c4 c6"],
    [{ status: "rolledBack", rollback: { from: "c6", how: "rewrite" } }, "⚠️ No longer deployed: history was rewritten to c4 c6"],
    [{ status: "rolledBack", rollback: { from: "c6", how: "switch" } }, "⚠️ No longer deployed: Fleet switched to c4 c6"],
  ])("keeps the outcome %j while later commits succeed, fail or are deploying", (state, label) => {
    for (const latest of ["deployed", "failed", "inProgress"] as const)
      expect(labelOf(otherRow(sampleEntry(3, state), { row: row({ state: latest, commit: "c7" }) }))).toBe(label);
  });

  test.each<[Partial<EntryState>, CommentRow["state"], string | undefined]>([
    [{ status: "open" }, "inProgress", "⏳ Deploying c5"],
    [{ status: "open" }, "deployed", undefined],
    [{ status: "failed", sharedWith: ["#4"] }, "failed", "❌ Failed (in one rollout with #4) c5"],
    [{ status: "failed" }, "inProgress", "⏳ c4 failed; Fleet moved on to another commit c5"],
    [{ status: "heldUp", by: ["#12"] }, "failed", "⚠️ Blocked by #12 c5"],
  ])("shows the open status %j with the newest rollout, which is %s", (state, latest, label) => {
    expect(labelOf(otherRow(sampleEntry(3, state), { row: row({ state: latest, commit: "c5" }) }))).toBe(label);
  });

  test("is missing if that GitRepo does not have the pull request, or is not subscribed to its outcome", () => {
    expect([sampleEntry(4, {}), sampleEntry(3, {}, { isFilteredOut: true })].map((it) => otherRow(it))).toEqual([
      undefined,
      undefined,
    ]);
  });

  test("names the bundles only of the rollout that brought the pull request", () => {
    const changes = { added: [], changed: [], removed: [{ name: "db" }], addedCount: 0, changedCount: 0, removedCount: 1 };
    const shown = (fields: Partial<CommentRow>) => otherRow(deployed, { row: row({ changes, ...fields }) })?.changes;
    const rows = [
      { commit: "c4", owners: [3] },
      { commit: "c4", owners: [4] },
      { commit: "c5", owners: [3] },
    ];
    expect(rows.map(shown)).toEqual([changes, undefined, undefined]);
  });

  test.each([
    ["https://github.com/acme/shop.git", true],
    ["git@github.com:Acme/Shop.git", true],
    ["https://github.com/acme/shops", false],
  ])("is shown if the GitRepo names the same repository, in any spelling: %s", (written, isShown) => {
    expect(otherRow(deployed, { repo: written }) !== undefined).toBe(isShown);
  });

  test("is shown if it is written with another account on the same server, and not if it goes to another server", () => {
    const credentials = { kind: "token", token: { namespace: "team-a", name: "git", key: "token" } } as const;
    const shownAt = (apiUrl: string) => labelOf(otherRow(deployed, { account: { apiUrl, credentials } }));
    expect(["", "https://git.example.com:8443/api/v3"].map(shownAt)).toEqual(["✅ Deployed c4", undefined]);
  });

  test("is not shown if a tenant's override gives it a comment of its own", () => {
    expect(otherRow(deployed, { owner: "team-a" })).toBeUndefined();
  });

  test.each([
    ["muted", true],
    ["removed", true],
    ["vacant", false],
    ["unreported", false],
    ["moved", false],
  ] as const)("stays if its stream is muted or removed, and is omitted for other orphans: %s", (orphanedFor, isShown) => {
    expect(otherRow(deployed, { orphanedFor }) !== undefined).toBe(isShown);
  });

  test("shows the message in flight, so that two concurrent writers do not undo each other", () => {
    const failed = createSampleMessage("GitRepoFailed");
    const queue = [{ ...failed, gitRepo: { ...failed.gitRepo, namespace: "fleet-default", name: "other" }, commit: "c4" }];
    const fields = { row: row({ state: "inProgress", commit: "c4" }), queue };
    expect(labelOf(otherRow(sampleEntry(3, { status: "failed" }), fields, (it) => markHeadSending(it, 0)))).toBe("❌ Failed c4");
  });
});
