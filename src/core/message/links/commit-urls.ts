import { getHelmOpName } from "../../fleet/helm-op.ts";
import { formatCommitPageUrl, findPublicPages } from "../../destination/pages.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Message } from "../message.ts";
import { listAffectedPullRequests } from "../pull-request-view.ts";

/** Copies the URL of the git host's web pages from the rule into the message, so that a retry has the same links. */
export function setHostPages(rule: Rule | null, message: Message): Message {
  return rule?.pages === undefined ? message : { ...message, pages: rule.pages };
}

/** The links of a message; "" where the server's pages or a commit are not known. */
export function buildCommitUrls(message: Message): { readonly commitUrl: string; readonly compareUrl: string } {
  const { gitRepo, commit, lastDeployedCommit = "", rolledBackTo, rolledBackFrom } = message;
  // A HelmOp's source is a chart, which has no pages for commits.
  const repository = getHelmOpName(gitRepo.name) === null ? parseRepository(gitRepo.repo) : null;
  const pages = repository && (message.pages ?? findPublicPages(repository));
  if (!repository || !pages) return { commitUrl: "", compareUrl: "" };
  // Git hosts show an empty diff from a commit to an older one, so a rollback links to the changes that it removes.
  const range = rolledBackFrom === "" ? [rolledBackTo || lastDeployedCommit, commit] : [commit, rolledBackFrom];
  return {
    commitUrl: formatCommitPageUrl([commit], { repository, pages }),
    compareUrl: formatCommitPageUrl(range, { repository, pages }),
  };
}

/** The page of the message's pull request with this head or merge commit, or else of the commit; "" if neither is known. */
export function buildChangeUrl(message: Message, commit: string): string {
  const pullRequest = listAffectedPullRequests(message).find((it) => it.mergeCommit === commit || it.headSha === commit);
  const url = URL.parse(pullRequest?.url ?? "");
  return url !== null && /^https?:$/.test(url.protocol) ? url.href : buildCommitUrls({ ...message, commit }).commitUrl;
}
