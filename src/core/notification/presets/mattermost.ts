import { needsAttentionCel, outcomeEvents, type Preset, progressEvents } from "./preset.ts";

/** Mattermost renders Markdown, so `md` escapes each text. */
const message = String.raw`"**{{md brief.headline}}**
    {{~#if brief.cause}}\n{{md brief.cause}}{{/if}}
    {{~#if brief.names}}\n{{md brief.names}}{{/if}}
    {{~#each brief.links}}\n[{{md title}}]({{url}}) {{md byline}}{{/each}}
    {{~#if rollout.failure}}{{#each mentions}} @{{id}}{{/each}}{{/if}}
    {{~#if mentionGroup}} @{{mentionGroup}}{{/if}}"`;

export const mattermost: Preset = {
  service: "mattermost",
  description: "a message in a Mattermost channel, through an incoming webhook",
  events: outcomeEvents,
  joins: "message",
  group: { pattern: /^[\w.-]+$/, expected: "a group name, such as on-call" },
  // The user name applies only if the System Console lets integrations override it.
  webhook: { body: `{ "username": "Fleet", "text": ${message} }\n` },
  example: { urlSecretRef: { name: "mattermost", key: "url" } },
};

const post = `{
  "channel_id": "{{channel}}",
  "message": ${message}
}
`;

const reply = `{
  "channel_id": "{{remembered.channel}}",
  "root_id": "{{remembered.id}}",
  "message": ${message}
}
`;

/** An incoming webhook cannot edit, so this preset needs a bot. */
export const mattermostOneMessage: Preset = {
  ...mattermost,
  description: "one Mattermost message for each change, updated in place, and a reply on failure",
  events: progressEvents,
  webhook: {
    body: post,
    remember: { id: "answer.id", channel: "answer.channel_id" },
    followUp: {
      // Mattermost responds with 403 for a deleted post.
      lostWhen: 'status in [403, 404] || answer.id == "api.post.update_post.permissions_time_limit.app_error"',
      requests: [
        { method: "PUT", path: "{{remembered.id}}/patch", body: `{ "message": ${message} }\n` },
        { when: needsAttentionCel, body: reply },
      ],
    },
  },
  example: {
    url: "https://mattermost.example.com/api/v4/posts",
    channel: "YOUR-CHANNEL-ID",
    auth: { bearer: { secretRef: { name: "mattermost", key: "token" } } },
  },
};
