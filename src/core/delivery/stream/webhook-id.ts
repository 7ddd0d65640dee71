import { buildMessageId } from "../../message/message-id.ts";
import type { Message } from "../../message/message.ts";
import { formatStreamName } from "../../message/stream-name.ts";
import type { Rule } from "../../notification/rule.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isWebhook } from "../../destination/kinds.ts";

/**
 * Sets the `webhook-id`, by which a receiver detects a duplicate (Standard Webhooks 1.0). A retry or a restart sends the same id
 * with the same body. A changed template or destination produces a different body, and so a different id. The hash includes
 * `createdMs`, because a recreated GitRepo or a deleted Delivery restarts the sequence.
 */
export function assignWebhookId(message: Message, stream: string, rule: Rule | null): Message {
  const name = formatStreamName(message, stream);
  const idParts = [name, message.epoch, message.commit, message.event, message.sequence, message.createdMs, computeBodyKey(rule)];
  return { ...message, id: buildMessageId(idParts.join("\n")) };
}

function computeBodyKey(rule: Rule | null): string {
  if (rule === null || !getDestinationTraits(rule.config.type).repeatsMessage) return "";
  if (!isWebhook(rule.config)) return JSON.stringify(rule.config);
  const { url, urlSecret, format, contentType, body, followUp, mentions, mentionGroup } = rule.config;
  return JSON.stringify([
    urlSecret ?? url,
    format,
    contentType,
    body,
    ...(followUp?.requests ?? []),
    // Each of these counts only where it can change the body, so the messages of other webhooks keep their ids.
    ...[mentions, mentionGroup, format === "template" && rule.boardUrl].filter(Boolean),
  ]);
}
