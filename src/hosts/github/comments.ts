import type { CommentWrite, HostComments } from "../../ports/git-host.ts";
import { type Access, parametersOf } from "./access.ts";
import { worth } from "./paced-fetch.ts";
import { pagedList } from "./whole-list.ts";

/** Pages of 100 comments that are searched for ours: conversations on GitHub stay below 5,000 comments. */
const commentPagesMax = 50;

export function gitHubComments(access: Access): HostComments {
  const { octokit } = access;
  const contentOf = (comment: CommentWrite) => ({ ...parametersOf(access), body: comment.body, headers: worth(comment.worth) });
  return {
    asText: (body) => body,
    async *own(pullRequest) {
      const login = await access.login();
      const comments = pagedList(commentPagesMax, async (paging) => {
        const { data } = await octokit.rest.issues.listComments({
          ...parametersOf(access),
          issue_number: pullRequest,
          ...paging,
        });
        return data;
      });
      for await (const { id, body = "", user } of comments) if (user?.login === login) yield { id, body };
    },
    async create(comment) {
      const { data } = await octokit.rest.issues.createComment({ ...contentOf(comment), issue_number: comment.pullRequest });
      return typeof data.id === "number" ? data.id : null;
    },
    async edit(id, comment) {
      await octokit.rest.issues.updateComment({ ...contentOf(comment), comment_id: id });
    },
  };
}
