import { commitStatus } from "../kinds/commit-status.ts";
import { pullRequestComment } from "../kinds/pull-request-comment.ts";
import { defineTokenHost } from "./token-host.ts";

export const gitea = defineTokenHost({
  title: "Gitea",
  numberPrefix: "#",
  publicHost: "gitea.com",
  pagesPath: "",
  kinds: { commitStatus, pullRequestComment },
  apiPath: "/api/v1",
  exampleUrl: "https://gitea.example.com",
  token: "Token with the write:repository, write:issue and read:user scopes. Its user needs write access to the repository.",
});
