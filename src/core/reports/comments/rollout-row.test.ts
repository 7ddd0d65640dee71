import { expect, test } from "vitest";
import { sampleRow } from "../../../../test/support/samples/comment-row.ts";
import { sampleRule } from "../../../../test/support/samples/rollout.ts";
import type { MessageRollout } from "../../message/message.ts";
import { createSampleMessage } from "../../message/sample-message.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import type { RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { narrowRowToPullRequest } from "./entry-row.ts";
import { buildMessageRow } from "./rollout-row.ts";
import { formatFullRowLabel } from "../../message/comment/row-verdict.ts";

const { failure } = createSampleMessage("GitRepoFailed").rollout;
const allOfOneCluster = ["a", "b", "c"].map((bundle) => ({ cluster: "c1", bundle, message: "" }));
const changing = (name: string, counts: Partial<RolloutChanges> = {}): Partial<MessageRollout> => ({
  changes: { added: [], changed: [{ name }], removed: [], addedCount: 0, changedCount: 1, removedCount: 0, ...counts },
});

test.each<[string, Partial<MessageRollout>, boolean]>([
  ["the bundle that it changed", changing("shop-web"), true],
  ["another bundle", changing("shop-db"), false],
  ["a bundle that the cut list may lack", changing("shop-db", { changedCount: 11 }), true],
  ["another bundle, after a removal", changing("shop-db", { removed: [{ name: "shop-crds" }], removedCount: 1 }), true],
  [
    "more bundles of a cluster than are listed",
    { ...changing("shop-db"), failure: { ...failure!, clusters: allOfOneCluster } },
    true,
  ],
  ["a bundle, if its changes are not known", { changes: undefined }, true],
  ["a rollout that changed nothing", { changed: false }, false],
  ["Fleet's Job", { changed: false, applied: false, failure: { kind: "job", message: "no", clusters: [] } }, true],
  ["a bundle that failed before it", { failure: { ...failure!, standingSinceMs: 1 } }, false],
])("whether a failure of %s is a pull request's own", (_name, rollout, isOwn) => {
  expect(buildMessageRow(createSampleMessage("GitRepoFailed", { rollout })).owners).toEqual(isOwn ? [12] : undefined);
});

test("a row is alarming only for its owner, and only if its own target enables that", () => {
  const row = sampleRow({ state: "failed", owners: [12] });
  const isAlarming = (number: number, announceFailures?: boolean) => {
    const rule = sampleRule("pullRequestComment", { config: { type: "pullRequestComment", body: "", announceFailures } });
    return (
      narrowRowToPullRequest(row, { rule, ledger: emptyLedger, row: null } as StreamState, number).needsAnnouncement === true
    );
  };
  expect([isAlarming(12, true), isAlarming(13, true), isAlarming(12, false), isAlarming(12)]).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

test("a removed GitRepo names the bundles whose resources stay", () => {
  const rollout = changing("", { removed: [{ name: "db", keepsResources: true }, { name: "web" }], removedCount: 2 });
  expect(formatFullRowLabel(buildMessageRow(createSampleMessage("GitRepoRemoved", { rollout })))).toBe(
    "⚠️ Removed; no longer managed: db",
  );
});

test("a row's error names its bundle, or what a failed Job has uninstalled", () => {
  const failed = createSampleMessage("GitRepoFailed");
  expect(buildMessageRow(failed).failureMessage).toMatch(/^shop-web: /);
  const ofJob = { ...failure!, clusters: [], message: "bad YAML", uninstalled: ["shop-db"] };
  expect(buildMessageRow({ ...failed, rollout: { ...failed.rollout, failure: ofJob } }).failureMessage).toBe(
    "Fleet uninstalled shop-db before this error:\nbad YAML",
  );
});

test("a success names the offline clusters that it excludes", () => {
  const message = createSampleMessage("GitRepoReady");
  const clusters = { ...message.rollout.clusters, offline: 1, offlineNames: ["c10"] };
  expect(formatFullRowLabel(buildMessageRow({ ...message, rollout: { ...message.rollout, clusters } }))).toBe(
    "✅ Deployed; offline: c10",
  );
});
