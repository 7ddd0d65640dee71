import { isWebhook } from "../../destination/kinds.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

/**
 * The value of `Message.pushers` for the landings that a message is about. A login is fetched with its landing, at no extra
 * request.
 */
export function collectPushers(entries: readonly Entry[], { config }: Rule, graph: CommitGraph): Pick<Message, "pushers"> {
  if (!isWebhook(config) || config.mentions === undefined) return {};
  const logins = entries.filter((it) => it.number === 0).flatMap((it) => graph.commitText?.(it.commit)?.login ?? []);
  return logins.length === 0 ? {} : { pushers: [...new Set(logins)] };
}
