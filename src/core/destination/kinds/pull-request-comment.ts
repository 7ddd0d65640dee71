import { z } from "zod";
import { limits } from "../../limits.ts";
import { gitHubMarkdown } from "../../template/escaping.ts";
import { commentShape } from "../../template/shape.ts";
import { text } from "../../fields/schema-parts.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";
import { hostEvents } from "../event-types.ts";
import type { HostKind } from "../kind.ts";

export interface PullRequestCommentConfig {
  readonly type: "pullRequestComment";
  /** A template in Markdown; "" for the table of core/message/comment.ts. */
  readonly body: string;
}

const schema = z
  .strictObject({
    body: text({
      max: limits.templateSourceMax,
      pattern: "\\S",
      code: "MissingField",
      allowed: "a text in Markdown, or a template of it",
      complain: (value) => templateComplaints(value, { contentType: gitHubMarkdown, shape: commentShape })[0] ?? null,
    })
      .optional()
      .describe(
        "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values are escaped. Default: a table of the rows, and the errors.",
      ),
  })
  .describe("One comment on each pull request that a rollout brings in. The comment is edited as the state changes.");

export const pullRequestComment: HostKind<typeof schema, PullRequestCommentConfig> = {
  schema,
  config: ({ body = "" }) => ({ type: "pullRequestComment", body }),
  onByDefault: hostEvents,
  traits: {
    marksCommits: false,
    showsEnvironment: false,
    announcesCommits: false,
    followsText: "loosely",
    repeatsMessage: false,
    keepsRow: true,
    namesPullRequests: true,
  },
  place: null,
};
