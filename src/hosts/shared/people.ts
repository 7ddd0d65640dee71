import type { PullRequest } from "../../core/git/relation.ts";

/**
 * Gitea does not flag bot accounts, and GitLab's tokens and many bots on GitHub are plain users. So bots are detected by name.
 */
const botName =
  /(?:^|[-_.[])(?:ro)?bot(?:$|[-_.\]\d])|^(?:renovate|dependabot|updatecli|fluxcd|service_account_|(?:gitea|forgejo|github)-actions$)/i;

interface Account {
  readonly login: string | undefined;
  readonly isApp?: boolean;
}

/** The author of a pull request and, if that is a bot, the person who merged it. */
export function getAuthorFields(author: Account, merger: Account): Pick<PullRequest, "author" | "isByApp" | "mergedBy"> {
  const isBot = ({ login = "", isApp = false }: Account) => isApp || botName.test(login);
  return {
    ...(author.login && { author: author.login }),
    ...(author.isApp && { isByApp: true }),
    ...(merger.login && isBot(author) && !isBot(merger) && { mergedBy: merger.login }),
  };
}
