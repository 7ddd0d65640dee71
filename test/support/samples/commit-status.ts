import type { CommitStatusConfig } from "../../../src/core/notification/rule.ts";

/** A commit status with the default settings. */
export const sampleCommitStatus: CommitStatusConfig = {
  type: "commitStatus",
  context: "",
  description: "",
  group: "gitRepo",
  pullRequestHeads: true,
  targetUrl: "",
};
