import type { TemplateContext } from "../../event-schema/event-data.ts";
import type { Message } from "../message.ts";
import { ownPullRequests } from "../pull-request-view.ts";

/** A release can have many authors, and one message should not notify them all. */
const mentionsMax = 10;

/** The authors whom a message may mention. `ids` maps logins to chat ids (`WebhookConfig.mentions`). */
export function mentionsIn(message: Message, ids: Readonly<Record<string, string>> = {}): TemplateContext["mentions"] {
  const { rollout, blamed } = message;
  const { listsCulprits = rollout.failure?.standingSinceMs === undefined || blamed !== undefined } = message;
  if (!listsCulprits || rollout.failure?.isDrift === true) return [];
  const found = new Map<string, string>();
  for (const { author = "", mergedBy = "" } of ownPullRequests(message)) {
    // The author comes first, even a bot: if `ids` lists a bot, it names the person who is responsible for the bot.
    const login = [author, mergedBy].find((it) => Object.hasOwn(ids, it.toLowerCase()));
    if (login !== undefined) found.set(ids[login.toLowerCase()] ?? "", login);
  }
  return [...found].slice(0, mentionsMax).map(([id, login]) => ({ login, id }));
}
