import { needsAttentionCel, outcomeEvents, type Preset, progressEvents } from "./preset.ts";

/** The field `text` is what a phone's notification shows. */
const text = '"text": "{{slack brief.text}}"';

/** The message is a rich_text block, in which titles and errors cannot become mentions or markup. */
const blocks = String.raw`"blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [
    {"type": "text", "text": "{{brief.headline}}", "style": {"bold": true} }
    {{#if brief.cause}}, {"type": "text", "text": "\n{{brief.cause}}"}{{/if}}
    {{#if brief.names}}, {"type": "text", "text": "\n{{brief.names}}"}{{/if}}
    {{#each brief.links}}, {"type": "text", "text": "\n"}, {"type": "link", "url": "{{url}}", "text": "{{title}}"}, {"type": "text", "text": " {{byline}}"}{{/each}}
  ]}]}{{#if rollout.failure}}{{#if mentions}},
    {"type": "section", "text": {"type": "mrkdwn", "text": "{{#each mentions}}<@{{id}}> {{/each}}"}}
  {{/if}}{{/if}}{{#if mentionGroup}},
    {"type": "section", "text": {"type": "mrkdwn", "text": "<!subteam^{{mentionGroup}}>"}}
  {{/if}}]`;

const newMessage = `${text}, "mrkdwn": false, "unfurl_links": false,
  ${blocks}`;

export const slack: Preset = {
  service: "slack",
  description: "a message in a Slack channel, through an incoming webhook",
  events: outcomeEvents,
  joins: "message",
  group: { pattern: /^S[A-Z0-9]+$/, expected: "a user group ID, such as S0123456789", isDistinct: true },
  webhook: {
    body: `{
  ${newMessage}
}
`,
  },
  example: { urlSecretRef: { name: "slack", key: "url" } },
};

export const slackApi: Preset = {
  ...slack,
  description: "a message in any Slack channel, through a bot",
  webhook: {
    url: "https://slack.com/api/chat.postMessage",
    // Slack responds with 200 even when it rejects a message.
    deliveredWhen: "answer.ok",
    body: `{
  "channel": "{{channel}}",
  ${newMessage}
}
`,
  },
  example: { channel: "#deploys", auth: { bearer: { secretRef: { name: "slack", key: "token" } } } },
};

const edit = `{
  "channel": "{{remembered.channel}}",
  "ts": "{{remembered.ts}}",
  ${text},
  ${blocks}
}
`;

const reply = `{
  "channel": "{{remembered.channel}}",
  "thread_ts": "{{remembered.ts}}",
  "reply_broadcast": true,
  ${newMessage}
}
`;

/** The errors after which a message can no longer be edited or replied to. */
const lostErrors = [
  "message_not_found",
  "cant_update_message",
  "edit_window_closed",
  "cannot_reply_to_message",
  "restricted_action_thread_locked",
  "restricted_action_non_threadable_channel",
  "channel_not_found",
  "not_in_channel",
  "is_archived",
];

export const slackOneMessage: Preset = {
  ...slackApi,
  description: "one Slack message for each change, updated in place, and a reply on failure",
  events: progressEvents,
  webhook: {
    ...slackApi.webhook,
    // An edit needs the channel's id, not its name.
    remember: { channel: "answer.channel", ts: "answer.ts" },
    followUp: {
      lostWhen: `answer.error in ["${lostErrors.join('", "')}"]`,
      requests: [
        { path: "/api/chat.update", body: edit },
        { when: needsAttentionCel, body: reply },
      ],
    },
  },
};
