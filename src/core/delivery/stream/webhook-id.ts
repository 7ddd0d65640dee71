import { hash } from "node:crypto";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import { traitsOf } from "./traits.ts";

/** A cache: every step needs the id of a waiting message, and hashing is expensive. An entry is valid for one rule. */
const made = new WeakMap<Message, { readonly stream: string; readonly rule: Rule | null; readonly id: string }>();

/**
 * The `webhook-id`, by which a receiver recognizes a repetition (Standard Webhooks 1.0). A retry or a restart sends the same id
 * with the same body. A changed template or destination makes another body, and so another id. The hash includes `createdMs`,
 * because a recreated GitRepo or a deleted Delivery restarts the sequence.
 */
export function webhookId({ stream, rule, message }: { stream: string; rule: Rule | null; message: Message }): string {
  const known = made.get(message);
  if (known !== undefined && known.rule === rule && known.stream === stream) return known.id;
  const place = [stream, message.epoch, message.commit, message.event, message.sequence, message.createdMs, bodyKey(rule)];
  const id = `msg_${hash("sha256", place.join("\n"), "base64url").slice(0, 27)}`;
  made.set(message, { stream, rule, id });
  return id;
}

function bodyKey(rule: Rule | null): string {
  if (rule === null || !traitsOf(rule.config.type).repeatsMessage) return "";
  if (rule.config.type !== "webhook") return JSON.stringify(rule.config);
  const { url, urlSecret, format, contentType, body } = rule.config;
  return JSON.stringify([urlSecret ?? url, format, contentType, body]);
}
