import type { TemplateContext } from "../template/event-data.ts";
import type { Message } from "./message.ts";

/** A release with more authors than these should not call them all. */
const mentionsMax = 10;

/** The authors whom a message may call. `ids`: see `WebhookConfig.mentions`. */
export function mentionsIn(message: Message, ids: Readonly<Record<string, string>> = {}): TemplateContext["mentions"] {
  const { pullRequests, rollout, blamed } = message;
  const { listsCulprits = rollout.failure?.standingSinceMs === undefined || blamed !== undefined } = message;
  if (!listsCulprits || rollout.failure?.isDrift === true) return [];
  const found = new Map<string, string>();
  for (const { author = "" } of pullRequests) {
    const key = author.toLowerCase();
    if (Object.hasOwn(ids, key)) found.set(ids[key] ?? "", author);
  }
  return [...found].slice(0, mentionsMax).map(([id, login]) => ({ login, id }));
}
