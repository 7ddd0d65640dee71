import type { PullRequest } from "../../core/git/relation.ts";

/** Gitea does not say which accounts are bots, and GitLab's tokens and many bots on GitHub are plain users. Their names show it. */
const botName =
  /(?:^|[-_.[])(?:ro)?bot(?:$|[-_.\]\d])|^(?:renovate|dependabot|updatecli|fluxcd|service_account_|(?:gitea|forgejo|github)-actions$)/i;

interface Account {
  readonly login: string | undefined;
  readonly isApp?: boolean;
}

/** Who opened a pull request, and who answers for it if that was a bot. */
export function getAuthorFields(author: Account, merger: Account): Pick<PullRequest, "author" | "isByApp" | "mergedBy"> {
  const isBot = ({ login = "", isApp = false }: Account) => isApp || botName.test(login);
  return {
    ...(author.login && { author: author.login }),
    ...(author.isApp && { isByApp: true }),
    ...(merger.login && isBot(author) && !isBot(merger) && { mergedBy: merger.login }),
  };
}
