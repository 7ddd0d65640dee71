import { apiUrlSchema } from "../../fields/url-schema.ts";
import type { Host } from "../host.ts";
import { checkRun } from "../kinds/check-run.ts";
import { commitStatus } from "../kinds/commit-status.ts";
import { deployment } from "../kinds/deployment.ts";
import { pullRequestComment } from "../kinds/pull-request-comment.ts";
import { repositoryDispatch } from "../kinds/repository-dispatch.ts";
import { gitHubAuthSchema } from "./github-auth-schema.ts";
import { siteOfApi } from "./github-site.ts";

export const github: Host = {
  title: "GitHub",
  numberPrefix: "#",
  publicHost: "github.com",
  pagesPath: "",
  kinds: { commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch },
  hasOwnAccount: true,
  apiUrlSchema: apiUrlSchema(
    "GitHub",
    "https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com",
  ).describe(
    "API URL of another GitHub instance, such as https://github.example.com/api/v3 for GitHub Enterprise Server. Requires auth. Only repositories on that instance receive reports.",
  ),
  authSchema: gitHubAuthSchema,
  siteOf: siteOfApi,
};
