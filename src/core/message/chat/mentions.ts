import type { TemplateContext } from "../../event-schema/event-data.ts";
import type { Message } from "../message.ts";
import { ownPullRequests } from "../pull-request-view.ts";
import { mayPage, troubles } from "../../app/troubles.ts";

/** A release can have many authors, and one message should not notify them all. */
const mentionsMax = 10;

/** The authors whom a message may mention. `ids` maps logins to chat ids (`WebhookConfig.mentions`). */
export function mentionsIn(message: Message, ids: Readonly<Record<string, string>> = {}): TemplateContext["mentions"] {
  const { rollout, blamed, pushers = [] } = message;
  const { listsCulprits = rollout.failure?.standingSinceMs === undefined || blamed !== undefined } = message;
  if (!listsCulprits || rollout.failure?.isDrift === true) return [];
  const found = new Map<string, string>();
  // The author comes first, even a bot: if `ids` lists a bot, it names the person who is responsible for the bot.
  const ofPullRequests = ownPullRequests(message).map(({ author = "", mergedBy = "" }) => [author, mergedBy]);
  for (const logins of [...ofPullRequests, ...pushers.map((it) => [it])]) {
    const login = logins.find((it) => idOf(it, ids) !== undefined);
    if (login !== undefined) found.set(idOf(login, ids) ?? "", login);
  }
  return [...found].slice(0, mentionsMax).map(([id, login]) => ({ login, id }));
}

/** GitHub's pages call an App `renovate[bot]`, and its GraphQL API calls it `renovate`. Users may write either. */
function idOf(login: string, ids: Readonly<Record<string, string>>): string | undefined {
  const key = [login.toLowerCase(), `${login.toLowerCase()}[bot]`].find((it) => Object.hasOwn(ids, it));
  return key === undefined ? undefined : ids[key];
}

/** The group that a message mentions; "" if it has no failure, or one that can wait until morning. */
export function groupIn({ event, rollout: { failure }, appNews, sharedNews }: Message, group = ""): string {
  if (sharedNews !== undefined) return mayPage(event) ? group : "";
  const harm = appNews?.harm ?? (appNews === undefined && failure?.isDrift === true ? "edited" : "down");
  return failure !== null && troubles[harm].pages ? group : "";
}
