import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { pageOf, publicPagesOf } from "../../destination/pages.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Message } from "../message.ts";

/** Copies the address of the git host's web pages from the rule into the message, so that a retry has the same links. */
export function withPagesOf(rule: Rule | null, message: Message): Message {
  return rule?.pages === undefined ? message : { ...message, pages: rule.pages };
}

/** The links of a message; "" where the server's pages or a commit are not known. */
export function commitUrls(message: Message): { readonly commitUrl: string; readonly compareUrl: string } {
  const { gitRepo, commit, lastDeployedCommit = "", rolledBackTo, rolledBackFrom } = message;
  const repository = helmOpNameOf(gitRepo.name) === null ? parseRepository(gitRepo.repo) : null;
  const pages = repository && (message.pages ?? publicPagesOf(repository));
  if (!repository || !pages) return { commitUrl: "", compareUrl: "" };
  // The hosts show nothing between a commit and an older one, so a rollback links to what it takes away.
  const range = rolledBackFrom === "" ? [rolledBackTo || lastDeployedCommit, commit] : [commit, rolledBackFrom];
  return { commitUrl: pageOf([commit], { repository, pages }), compareUrl: pageOf(range, { repository, pages }) };
}
