import { z } from "zod";
import { limits } from "../../limits.ts";
import { gitHubMarkdown } from "../../template/escaping.ts";
import { commentShape } from "../../template/shape.ts";
import { createDnsLabelSchema, createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";
import { validateTemplate } from "../../fields/validate-template.ts";
import { noTraits } from "../destination-traits.ts";
import { hostEvents } from "../event-types.ts";
import type { HostKind } from "../kind.ts";

export interface PullRequestCommentConfig {
  readonly type: "pullRequestComment";
  /** A template in Markdown; "" for the table of core/message/comment/comment.ts. */
  readonly body: string;
  /** Whether a failure or a rollback also gets a new comment that mentions the author (core/message/comment/announcement.ts). */
  readonly announceFailures?: boolean | undefined;
  /** `cherryPicks`, `previews` and `sources` choose further pull requests to comment on (core/reports/origins/related-streams.ts). */
  readonly cherryPicks?: boolean | undefined;
  readonly previews?: boolean | undefined;
  readonly sources?: Readonly<Record<string, string>> | undefined;
}

const sourcesMax = 100;

const sourceRepository = createTextSchema({
  max: 255,
  pattern: "^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$",
  code: "InvalidName",
  allowed: 'a valid repository path. Omit the host, for example "acme/cart"',
});

const schema = z
  .strictObject({
    body: createTextSchema({
      max: limits.templateSourceMax,
      pattern: "\\S",
      code: "MissingField",
      allowed: "a valid comment body. Use non-blank Markdown or a template",
      validate: (value) => validateTemplate(value, { contentType: gitHubMarkdown, shape: commentShape })[0] ?? null,
    })
      .optional()
      .describe(
        "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped. Default: the outcome, the errors and a status table.",
      ),
    announceFailures: z
      .boolean()
      .optional()
      .describe(
        "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the first comment was posted. (Editing a comment does not notify anyone.) The additional comment is updated on recovery. Default: true.",
      ),
    cherryPicks: z
      .boolean()
      .optional()
      .describe("Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."),
    previews: z
      .boolean()
      .optional()
      .describe("Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."),
    sources: createMapSchema(createDnsLabelSchema("a valid source name"), sourceRepository, { max: sourcesMax })
      .optional()
      .describe(
        "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle deploys.",
      ),
  })
  .describe("Posts one comment on each pull request in a rollout, and updates it as the state changes.");

export const pullRequestComment: HostKind<typeof schema, PullRequestCommentConfig> = {
  type: "pullRequestComment",
  schema,
  config: ({ body = "", announceFailures = true, ...options }) => ({
    type: "pullRequestComment",
    body,
    announceFailures,
    ...options,
  }),
  onByDefault: hostEvents,
  traits: { ...noTraits, followsText: "loosely", keepsRow: true, namesPullRequests: true },
  naming: null,
};
