import { z } from "zod";
import { limits } from "../../limits.ts";
import { gitHubMarkdown } from "../../template/escaping.ts";
import { commentShape } from "../../template/shape.ts";
import { dnsLabel, mapOf, text } from "../../fields/shared-schemas.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";
import { noTraits } from "../destination-traits.ts";
import { hostEvents } from "../event-types.ts";
import type { HostKind } from "../kind.ts";

export interface PullRequestCommentConfig {
  readonly type: "pullRequestComment";
  /** A template in Markdown; "" for the table of core/message/comment/comment.ts. */
  readonly body: string;
  /** Whether a failure or a rollback also gets a new comment that mentions the author (core/message/comment/announcement.ts). */
  readonly announceFailures?: boolean | undefined;
  /** `cherryPicks`, `previews` and `sources` choose further pull requests to comment on (core/reports/origins/concerned.ts). */
  readonly cherryPicks?: boolean | undefined;
  readonly previews?: boolean | undefined;
  readonly sources?: Readonly<Record<string, string>> | undefined;
}

const sourcesMax = 100;

const sourceRepository = text({
  max: 255,
  pattern: "^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$",
  code: "InvalidName",
  allowed: 'the path of a repository. Write it without the host, like "acme/cart"',
});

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
        "The text of the comment: a Markdown template over pullRequest and rows, the same for all targets. Inserted values are escaped. Default: the verdict, the errors and a table of the rows.",
      ),
    announceFailures: z
      .boolean()
      .optional()
      .describe(
        "If the pull request's own change fails or is rolled back after the comment was written, add one short comment that mentions its author. An edit notifies nobody. That comment is edited when the failure ends. Default: false.",
      ),
    cherryPicks: z
      .boolean()
      .optional()
      .describe("Also report to the pull request from which a commit was copied by git cherry-pick -x. Default: false."),
    previews: z
      .boolean()
      .optional()
      .describe("Also comment on the open pull requests of the branch that a GitRepo follows. Default: false."),
    sources: mapOf(dnsLabel("the name of a source"), sourceRepository, { max: sourcesMax })
      .optional()
      .describe(
        "Also comment on the pull requests of applications. Maps a name to a repository on the same host, like cart: acme/cart. The label source.signalman.dev/cart in fleet.yaml then gives the full SHA that a bundle deploys. Default: none.",
      ),
  })
  .describe("One comment on each pull request that a rollout brings in. The comment is edited as the state changes.");

export const pullRequestComment: HostKind<typeof schema, PullRequestCommentConfig> = {
  schema,
  config: ({ body = "", ...options }) => ({ type: "pullRequestComment", body, ...options }),
  onByDefault: hostEvents,
  traits: { ...noTraits, followsText: "loosely", keepsRow: true, namesPullRequests: true },
  naming: null,
};
