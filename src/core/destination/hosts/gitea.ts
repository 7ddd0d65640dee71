import { commitStatus } from "../kinds/commit-status.ts";
import { pullRequestComment } from "../kinds/pull-request-comment.ts";
import { tokenHost } from "./token-host.ts";

export const gitea = tokenHost({
  title: "Gitea",
  numberPrefix: "#",
  publicHost: "gitea.com",
  pagesPath: "",
  kinds: { commitStatus, pullRequestComment },
  apiPath: "/api/v1",
  exampleUrl: "https://gitea.example.com",
  token: "A token with the scopes write:repository, write:issue and read:user. Its user needs write access to the repository.",
});
