import { formatAnnouncement } from "../../../src/core/message/comment/announcement.ts";
import { type CommentRow, toWaitingDetail } from "../../../src/core/message/comment/comment-row.ts";
import { formatCommentBody } from "../../../src/core/message/comment/comment.ts";
import { podFailureKinds } from "../../../src/core/verdict/rollout.ts";
import { sampleRow } from "../../support/samples/comment-row.ts";
import { commentStates, failedRow, stageRow, standing } from "../../support/samples/comment-states.ts";

const { commit } = sampleRow();
const named = (...names: readonly string[]) => names.map((name) => ({ name }));
const crashing = toWaitingDetail({ prefix: "0/3 clusters ready", cause: { text: "web crashes: exit code 1" } });
const waiting = { state: "inProgress", ready: 0, detail: crashing } as const;
const counts = { addedCount: 3, changedCount: 2, removedCount: 4 };
const changed = [{ name: "pay", chartVersion: { before: "1.0.0", after: "1.1.0" } }];

const furtherRows: readonly Partial<CommentRow>[] = [
  { state: "inProgress", ready: 0 },
  ...podFailureKinds.map((podFault) => ({ ...waiting, podFault })),
  { state: "failed", failureMessage: "failed to clone: dial tcp: connection refused" },
  { state: "failed", detail: standing("open"), failed: 1 },
  { ...failedRow("prod"), apps: { commit, listed: named("cart", "mail", "pay", "web", "wiki") } },
  { ...failedRow("prod"), workloadUrl: "https://rancher.example.com/web" },
  { state: "reverted", by: "#2", isUnderWay: true, previousCause: "web crashes: exit code 1" },
  { state: "rewritten", rolledBackTo: commit, isSwitched: true },
  { state: "removed", moves: [{ from: "apps/shop", to: "attic/shop" }] },
  { state: "failed", failed: 1, failureMessage: 'Deployment.apps "web" is invalid: spec.selector: field is immutable' },
  { changed: false },
  { deployedAs: "#9", sharedWith: "#3" },
  { notes: { otherFailingApps: { count: 1, names: ["wiki"] } } },
  { previewOf: { number: 1, mergeCommit: commit, headSha: commit, title: "", url: "" } },
  { changes: { added: named("cart"), changed, removed: [{ name: "mail" }, { name: "wiki", keepsResources: true }], ...counts } },
];

const furtherComments: readonly (readonly CommentRow[])[] = [
  [],
  // Only a table shows the labels as they are.
  [...Object.values(commentStates).flat(), ...furtherRows].map((it, index) => stageRow("", { ...it, target: `t${index}` })),
  [stageRow("dev"), stageRow("", { ...waiting, podFault: "crash", hasRun: true })],
  [stageRow("dev", { offline: 1 }), stageRow("prod", waiting), stageRow("test", { state: "inProgress" })],
  [stageRow("dev", { offline: 1 })],
  ["cart", "mail", "pay", "wiki"].map((name) =>
    sampleRow({ gitRepo: `fleet-default/${name}`, state: "inProgress", changed: false }),
  ),
];

/** A comment in each of its states, and the comment that mentions an author. */
export function commentLines(): readonly string[] {
  const all = [...Object.values(commentStates), ...furtherRows.map((it) => [stageRow("prod", it)]), ...furtherComments];
  const alarming = { marker: "---", rows: [{ ...failedRow("prod"), needsAnnouncement: true } as const] };
  const bodies = [
    ...all.map((rows) => formatCommentBody({ marker: "---", rows })),
    formatAnnouncement(alarming, { author: "ada" }),
  ];
  return bodies.map((it) => it.replaceAll(commit, "SHA").replaceAll(/\n+/g, "\n"));
}
