import type { CommentWrite, HostComments } from "../../ports/git-host.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import { paginate } from "./pagination.ts";

/** Pages of 100 comments that are searched for ours: conversations on GitHub stay below 5,000 comments. */
const commentPagesMax = 50;

export function createGitHubComments(github: GitHubContext): HostComments {
  const { octokit } = github;
  const toParams = (comment: CommentWrite) => ({
    ...getRepoParams(github),
    body: comment.body,
    headers: toPriorityHeaders(comment.priority),
  });
  return {
    sanitizeBody: (body) => body,
    async *listOwn(pullRequest) {
      const login = await github.login();
      const comments = paginate(commentPagesMax, async (paging) => {
        const { data } = await octokit.rest.issues.listComments({
          ...getRepoParams(github),
          issue_number: pullRequest,
          ...paging,
        });
        return data;
      });
      for await (const { id, body = "", user } of comments) if (user?.login === login) yield { id, body };
    },
    async create(comment) {
      const { data } = await octokit.rest.issues.createComment({ ...toParams(comment), issue_number: comment.pullRequest });
      return typeof data.id === "number" ? data.id : null;
    },
    async edit(id, comment) {
      await octokit.rest.issues.updateComment({ ...toParams(comment), comment_id: id });
    },
  };
}
