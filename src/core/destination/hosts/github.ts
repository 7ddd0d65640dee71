import { createApiUrlSchema } from "../../fields/url-schema.ts";
import type { HostDefinition } from "../host.ts";
import { checkRun } from "../kinds/check-run.ts";
import { commitStatus } from "../kinds/commit-status.ts";
import { deployment } from "../kinds/deployment.ts";
import { pullRequestComment } from "../kinds/pull-request-comment.ts";
import { repositoryDispatch } from "../kinds/repository-dispatch.ts";
import { createGitHubAuthSchema } from "./github-auth-schema.ts";
import { getGitHubUrlsByApi } from "./github-urls.ts";

export const github: HostDefinition = {
  title: "GitHub",
  numberPrefix: "#",
  publicHost: "github.com",
  pagesPath: "",
  kinds: { commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch },
  hasOwnAccount: true,
  apiUrlSchema: createApiUrlSchema(
    "GitHub",
    "https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com",
  ).describe(
    "API URL of another GitHub instance, such as https://github.example.com/api/v3 for GitHub Enterprise Server. Requires auth. Only repositories on that instance receive reports.",
  ),
  authSchema: createGitHubAuthSchema,
  getUrls: getGitHubUrlsByApi,
};
