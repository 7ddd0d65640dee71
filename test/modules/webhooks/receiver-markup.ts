import type { PresetName } from "../../../src/core/notification/presets/presets.ts";

/** The markup that a receiver parses in a field. Each value but "plain" is the name of the template helper that escapes it. */
export type Markup = "plain" | "md" | "slack" | "discord";

interface ReceiverMarkup {
  /** Every field that can contain users' text, by its path without list indexes. */
  readonly fields: Readonly<Record<string, Markup>>;
  /** The JSON with which a failure mentions the users U1 and U2; null if the preset mentions nobody. */
  readonly mentions: string | null;
}

const slack: ReceiverMarkup = {
  fields: { text: "slack", "blocks.elements.elements.text": "plain" },
  mentions: '{"type":"mrkdwn","text":"<@U1> <@U2> "}',
};

const teams: ReceiverMarkup = {
  fields: {
    summary: "plain",
    "attachments.content.fallbackText": "md",
    "attachments.content.body.inlines.text": "plain",
  },
  mentions: '{"type":"mention","text":"<at>Grace</at>","mentioned":{"id":"U2","name":"Grace"}}]',
};

export const receiverMarkup: Record<PresetName, ReceiverMarkup> = {
  slack,
  "slack-api": slack,
  "slack-one-message": slack,
  teams,
  mattermost: { fields: { text: "md" }, mentions: ' @U1 @U2"' },
  "mattermost-one-message": { fields: { message: "md" }, mentions: ' @U1 @U2"' },
  discord: { fields: { content: "discord" }, mentions: ' <@U1> <@U2>","allowed_mentions":{"parse":[],"users":["U1","U2"]}' },
  "discord-one-message": { fields: { content: "discord" }, mentions: '"allowed_mentions":{"parse":[],"users":["U1","U2"]}' },
  issue: { fields: { title: "plain", body: "md" }, mentions: null },
  pagerduty: {
    fields: {
      "payload.summary": "plain",
      "links.text": "plain",
      "payload.custom_details.changes.title": "plain",
      "payload.custom_details.changes.byline": "plain",
    },
    mentions: null,
  },
};
