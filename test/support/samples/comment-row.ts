import type { CommentRow } from "../../../src/core/message/comment/comment-row.ts";

/** A comment's row: fleet-default/shop is deployed to its three clusters. */
export function sampleRow(changes: Partial<CommentRow> = {}): CommentRow {
  return {
    gitRepo: "fleet-default/shop",
    target: "",
    state: "deployed",
    commit: "4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f",
    rolledBackTo: "",
    ready: 3,
    total: 3,
    offline: 0,
    failed: 0,
    failedNames: [],
    failureMessage: "",
    changed: true,
    updatedMs: Date.UTC(2026, 10, 23, 12, 0, 31),
    ...changes,
  };
}
