import type { CommitStatusConfig } from "../../../src/core/notification/rule.ts";

/** A commit status with `scope: gitRepo`, and otherwise the default settings. */
export const sampleCommitStatus: CommitStatusConfig = {
  type: "commitStatus",
  context: "",
  description: "",
  group: "gitRepo",
  pullRequestHeads: true,
  targetUrl: "",
};
