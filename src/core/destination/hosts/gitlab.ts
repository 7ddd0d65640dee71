import type { z } from "zod";
import { commitStatus } from "../kinds/commit-status.ts";
import { environment } from "../kinds/environment.ts";
import { pullRequestComment } from "../kinds/pull-request-comment.ts";
import { defineTokenHost } from "./token-host.ts";

/** The head of a merge request gets no status, because that would add or change a pipeline of the merged branch. */
const statusSchema = commitStatus.schema
  .omit({ pullRequestHeads: true })
  .describe("Sets a commit status. It appears as a job in the commit's pipeline, so a failed rollout fails that pipeline.");

export const gitlab = defineTokenHost({
  title: "GitLab",
  numberPrefix: "!",
  publicHost: "gitlab.com",
  pagesPath: "/-",
  kinds: {
    commitStatus: {
      ...commitStatus,
      schema: statusSchema,
      config: (spec: z.output<typeof statusSchema>) => commitStatus.config({ ...spec, pullRequestHeads: false }),
    },
    pullRequestComment,
    deployment: environment,
  },
  apiPath: "/api/v4",
  exampleUrl: "https://gitlab.com",
  token: "Token with the api scope. On a protected branch, its role must be allowed to merge or push (usually Maintainer).",
});
