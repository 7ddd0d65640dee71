import type { TemplateContext } from "../../event-schema/event-data.ts";
import type { Message } from "../message.ts";
import { listOwnPullRequests } from "../pull-request-view.ts";
import { mayPage, problemKinds } from "../../app/problem-kinds.ts";

/** A release can have many authors, and one message should not notify them all. */
const mentionsMax = 10;

/** The authors whom a message may mention. `ids` maps logins to chat ids (`WebhookConfig.mentions`). */
export function listMentions(message: Message, ids: Readonly<Record<string, string>> = {}): TemplateContext["mentions"] {
  const { rollout, blamed, pushers = [] } = message;
  const isPreexisting = rollout.failure?.standingSinceMs !== undefined;
  const listsCulprits = message.listsCulprits ?? (!isPreexisting || blamed !== undefined);
  // Nobody is mentioned if the listed changes did not cause the failure, as with an edit outside git.
  if (!listsCulprits || rollout.failure?.isDrift === true) return [];
  const found = new Map<string, string>();
  // The author comes first, even a bot: if `ids` lists a bot, it names the person who is responsible for the bot.
  const pullRequestLogins = listOwnPullRequests(message).map(({ author = "", mergedBy = "" }) => [author, mergedBy]);
  for (const logins of [...pullRequestLogins, ...pushers.map((it) => [it])]) {
    const login = logins.find((it) => findChatId(it, ids) !== undefined);
    if (login !== undefined) found.set(findChatId(login, ids) ?? "", login);
  }
  return [...found].slice(0, mentionsMax).map(([id, login]) => ({ login, id }));
}

/** GitHub's pages call an App `renovate[bot]`, and its GraphQL API calls it `renovate`. Users may write either. */
function findChatId(login: string, ids: Readonly<Record<string, string>>): string | undefined {
  const key = [login.toLowerCase(), `${login.toLowerCase()}[bot]`].find((it) => Object.hasOwn(ids, it));
  return key === undefined ? undefined : ids[key];
}

/** The group that a message mentions; "" if it reports no failure, or a failure that does not page. */
export function getMentionGroup({ event, rollout: { failure }, appUpdate, sharedUpdate }: Message, group = ""): string {
  if (sharedUpdate !== undefined) return mayPage(event) ? group : "";
  // A message that is not about apps has no severity, so its failure counts as "down" unless it is drift.
  const severity = appUpdate?.harm ?? (appUpdate === undefined && failure?.isDrift === true ? "edited" : "down");
  return failure !== null && problemKinds[severity].pages ? group : "";
}
